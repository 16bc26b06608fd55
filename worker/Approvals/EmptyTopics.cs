namespace GitOpsKafka.Worker.Approvals;

/// <summary>Finds out whether a change has no records to delete, and therefore needs no approval.</summary>
internal static class EmptyTopics
{
    /// <summary>Returns whether Kafka has confirmed that no partition of the topics has a record.</summary>
    public static async Task<bool> AreEmptyAsync(
        this IKafkaAdmin kafka,
        IEnumerable<TopicView> topics,
        CancellationToken cancellationToken
    )
    {
        ImmutableArray<PartitionId> partitions = [.. topics.SelectMany(topic => topic.ListPartitionIds())];
        if (partitions.IsEmpty)
            return true;
        var ranges = await kafka.ListOffsetsAsync(partitions, cancellationToken);
        return ranges.Count == partitions.Length
            && ranges.Values.All(range =>
                range is Observed<OffsetRange>.Known { Value: var known } && known.Start == known.End
            );
    }
}
