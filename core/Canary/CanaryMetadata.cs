namespace GitOpsKafka.Core.Canary;

/// <summary>The live brokers and the partitions of the canary topic. Immutable.</summary>
/// <param name="Partitions">The partitions, sorted by number from 0. Empty if the topic does not exist.</param>
public sealed record CanaryMetadata(ImmutableArray<BrokerView> Brokers, ImmutableArray<CanaryPartition> Partitions)
{
    /// <summary>The ID that the responding broker reported.</summary>
    public string? ClusterId { get; init; }

    /// <summary>
    /// The partitions that receive probes, which is one for each preferred leader. The topic has further partitions
    /// after a scale-in, because Kafka cannot remove them.
    /// </summary>
    public IEnumerable<CanaryPartition> Probed => Partitions.DistinctBy(partition => partition.Replicas[0]);

    /// <summary>Returns the current state of a partition, or null if its topic was deleted or recreated.</summary>
    public CanaryPartition? Find(CanaryPartition partition) =>
        Partitions.ElementAtOrDefault(partition.Number) is { } found && found.TopicId == partition.TopicId
            ? found
            : null;

    /// <summary>
    /// Returns the metadata after a response. A broker can lag behind the others, so a partition never returns to an
    /// earlier leader epoch. A topic without an ID is the exception, because its epochs restart if it is recreated.
    /// </summary>
    public CanaryMetadata UpdatedWith(CanaryMetadata response)
    {
        if (
            response.Partitions.IsEmpty
            || response.Partitions[0].TopicId == Guid.Empty
            || Find(response.Partitions[0]) is null
        )
            return response;
        var newest = response.Partitions.Select(reported =>
            Find(reported) is { } known && known.LeaderEpoch > reported.LeaderEpoch ? known : reported
        );
        return response with { Partitions = [.. newest, .. Partitions.Skip(response.Partitions.Length)] };
    }
}
