namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>What one broker knows about a user. Immutable.</summary>
/// <param name="HasPassword">Whether the user has a SCRAM-SHA-512 credential.</param>
public sealed record BrokerUserView(bool HasPassword, ImmutableHashSet<AclBinding> Acls)
{
    /// <summary>The iteration count of the password; null if there is none.</summary>
    public int? Iterations { get; init; }
}
