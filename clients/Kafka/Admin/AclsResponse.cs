namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>The ACLs of the requested users. Immutable.</summary>
/// <param name="TotalCount">The number of ACLs that the broker sent, including those of other principals.</param>
internal sealed record AclsResponse(ImmutableDictionary<string, ImmutableHashSet<AclBinding>> ByUser, int TotalCount)
{
    /// <summary>The ACLs of the requested users that <see cref="ByUser"/> cannot represent.</summary>
    public ImmutableArray<UnknownAcl> Unknown { get; init; } = [];
}
