namespace GitOpsKafka.Core.Observation;

/// <summary>The consumer groups of a cluster, as their coordinators report them. Immutable.</summary>
/// <param name="Groups">The groups, sorted by id.</param>
/// <param name="Problem">
/// Why some groups may be missing, such as a coordinator that is unavailable. Null if the list is complete.
/// </param>
public sealed record ConsumerGroupsView(ImmutableArray<ConsumerGroupView> Groups, string? Problem)
{
    /// <summary>
    /// The sorted IDs of the groups that are omitted because the principal may not describe them. Kafka lists such
    /// groups only for a principal that may describe the cluster.
    /// </summary>
    public ImmutableArray<string> Denied { get; init; } = [];

    /// <summary>The share groups, which commit no offsets.</summary>
    public ImmutableArray<ShareGroupView> ShareGroups { get; init; } = [];
}

/// <summary>One share group, with the topics to which it has subscribed. Immutable.</summary>
public sealed record ShareGroupView(string Id, Observed<ImmutableHashSet<string>> Topics);

/// <summary>One consumer group. Immutable.</summary>
/// <param name="State">The state as Kafka names it, such as <c>Stable</c> or <c>Empty</c>.</param>
/// <param name="Offsets">The offset of the next record that the group reads from each partition.</param>
public sealed record ConsumerGroupView(
    string Id,
    RebalanceProtocol Protocol,
    string State,
    Observed<ImmutableArray<GroupMember>> Members,
    Observed<IReadOnlyDictionary<PartitionId, long>> Offsets
);
