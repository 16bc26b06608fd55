using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>The credential that a graceful rotation replaced. Immutable.</summary>
public sealed record PreviousCredentialStatus
{
    [Description("Name in Kafka that the previous credential authenticates as.")]
    public string? UserName { get; init; }

    [Description("End of the grace period.")]
    public DateTimeOffset? ValidUntil { get; init; }

    [Description("If true, the grace period has ended, and the credential is about to be revoked.")]
    public bool? Expired { get; init; }
}
