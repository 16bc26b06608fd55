namespace GitOpsKafka.Adapters.Kafka.Records;

/// <summary>The response to a Fetch request.</summary>
/// <param name="Throttle">The time to wait because of a quota. The response then has no partitions.</param>
internal sealed record FetchResponse(
    TimeSpan Throttle,
    IReadOnlyDictionary<(Guid TopicId, int Partition), FetchedPartition> Partitions
)
{
    public long BatchBytes => Partitions.Values.Sum(partition => (long)partition.Batches.Count);
}
