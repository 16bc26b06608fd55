namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>A user as Kafka reports it. Immutable, and compared by content.</summary>
/// <param name="Iterations">The iteration count of the SCRAM-SHA-512 credential; null if the user has none.</param>
/// <param name="Acls">The ACLs that name the user, without those for the wildcard principal.</param>
/// <param name="Quotas">The quotas of the user that apply to all client ids.</param>
public sealed record UserView(int? Iterations, ImmutableHashSet<AclBinding> Acls, QuotaLimits Quotas)
{
    /// <summary>The path under which drift of <see cref="Iterations"/> is reported.</summary>
    public const string IterationsPath = "kafka.scram.iterations";

    /// <summary>A user without a password, ACLs or quotas.</summary>
    public static UserView None { get; } = new(null, [], QuotaLimits.None);

    public bool Equals(UserView? other) =>
        other is not null && Iterations == other.Iterations && Quotas == other.Quotas && Acls.SetEquals(other.Acls);

    public override int GetHashCode() => HashCode.Combine(Iterations, Acls.Count, Quotas);
}
