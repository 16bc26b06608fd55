namespace GitOpsKafka.Core.Canary;

/// <summary>The next step that brings the canary topic to its desired state. A closed hierarchy. Immutable.</summary>
public closed record CanaryTopicStep
{
    /// <summary>The topic needs no change, or it must not change now.</summary>
    public sealed record None : CanaryTopicStep;

    /// <summary>The topic needs a change, which waits for a limited time until the cluster has settled.</summary>
    public sealed record Postpone : CanaryTopicStep;

    public sealed record Create(int Partitions, int ReplicationFactor, ImmutableSortedDictionary<string, string> Config)
        : CanaryTopicStep;

    public sealed record Configure(ImmutableSortedDictionary<string, string?> Changes) : CanaryTopicStep;

    /// <param name="Count">The new total number of partitions.</param>
    public sealed record AddPartitions(int Count) : CanaryTopicStep;

    public sealed record Reassign(ImmutableArray<PartitionPlacement> Placements) : CanaryTopicStep;

    public sealed record ElectLeaders(ImmutableArray<PartitionId> Partitions) : CanaryTopicStep;
}
