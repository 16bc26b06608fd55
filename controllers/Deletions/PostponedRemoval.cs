namespace GitOpsKafka.Controllers.Deletions;

/// <summary>The state of a record that removes one name of a deleted user. Immutable.</summary>
/// <param name="KeepsPassword">Whether the password belongs to someone else.</param>
internal sealed record PostponedRemoval(bool KeepsPassword)
{
    /// <summary>The user's own name, from which a rotation derives its other names.</summary>
    public string? UserName { get; init; }

    public bool HadCertificate { get; init; }

    /// <summary>The name of the user's Secret if it was retained; otherwise null.</summary>
    public string? Secret { get; init; }

    /// <summary>The UID of the cluster if it was still running when the user was released; otherwise null.</summary>
    public string? ClusterUid { get; init; }

    /// <summary>The time after which that cluster is assumed to stay.</summary>
    public DateTimeOffset? Deadline { get; init; }
}
