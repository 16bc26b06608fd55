using System.ComponentModel;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>The parameters of a record that removes one name of a deleted user. Immutable.</summary>
public sealed record PostponedRemoval
{
    [Description("Whether the password belongs to someone else, so that it stays in Kafka.")]
    public bool KeepsPassword { get; init; }

    [Description("The user's own name, from which a rotation derives its other names.")]
    public string? UserName { get; init; }

    [Description("Whether the user had a certificate, whose name the removal lists as revoked.")]
    public bool HadCertificate { get; init; }

    [Description("The name of the user's Secret, if it was retained.")]
    public string? Secret { get; init; }

    [Description("The UID of the cluster, if it was still running when the user was released.")]
    public string? ClusterUid { get; init; }

    [Description("The time after which that cluster is assumed to stay.")]
    public DateTimeOffset? Deadline { get; init; }
}
