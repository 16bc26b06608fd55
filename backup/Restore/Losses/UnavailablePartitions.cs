namespace GitOpsKafka.Backup.Restore.Losses;

/// <summary>Lists what a checkpoint may lack because the backup could not read a partition. Pure.</summary>
internal static class UnavailablePartitions
{
    /// <returns>The open end of each such partition, with the key of its checkpoint.</returns>
    public static IReadOnlyList<MissingRange> Of(IEnumerable<PlannedTopic> topics) =>
        [
            .. from topic in topics
            from partition in topic.State.Partitions
            where partition.IsUnavailable
            select new MissingRange
            {
                Topic = topic.Name,
                Partition = partition.Partition,
                FromOffset = partition.NextOffset,
                Key = ObjectKeys.Checkpoint(topic.Checkpoint.Sequence),
            },
        ];

    public static BackupException ToException(IReadOnlyList<MissingRange> ranges) =>
        new(
            BackupReasons.PartitionUnavailable,
            $"The backup could not read {MissingRange.Summarize(ranges, ranges.Count)}. Check the brokers."
        );
}
