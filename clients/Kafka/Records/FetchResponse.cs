namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>The response to a Fetch request.</summary>
/// <param name="Throttle">The time to wait because of a quota. The response then has no partitions.</param>
/// <param name="Partitions">A key has either the id or the name of the topic, depending on the version.</param>
internal sealed record FetchResponse(
    TimeSpan Throttle,
    IReadOnlyDictionary<(Guid? TopicId, string? Topic, int Partition), FetchedPartition> Partitions
)
{
    public long BatchBytes => Partitions.Values.Sum(partition => (long)partition.Batches.Count);

    /// <summary>Returns the result for a partition, or null if the response omits it.</summary>
    public FetchedPartition? Find(LivePartition partition) =>
        Partitions.GetValueOrDefault((partition.TopicId, null, partition.Id.Number))
        ?? Partitions.GetValueOrDefault((null, partition.Id.Topic, partition.Id.Number));
}
