namespace GitOpsKafka.Backup.Capture.Monitoring;

/// <summary>The texts of the problems that a backup reports. Pure.</summary>
internal static class CaptureWarnings
{
    private const int MaxNames = 5;

    public static JobFault Unavailable(PartitionPlan partition) =>
        new(
            BackupReasons.PartitionUnavailable,
            $"Partition {partition.Cut.Live.Id} cannot be read, so checkpoints have it only up to offset "
                + $"{partition.State.NextOffset}: {partition.Failure?.TrimEnd('.')}. Check its replicas."
        );

    public static JobFault Stalled(PartitionCut partition, DateTimeOffset since) =>
        new(
            BackupReasons.TransactionOpen,
            $"A transaction at offset {partition.End} of partition {partition.Live.Id} has been open since "
                + $"{since.UtcDateTime:s}Z, so later records are not in the backup. "
                + "Finish it, or abort it with kafka-transactions.sh."
        );

    public static JobFault Truncated(PartitionPlan partition, DateTimeOffset time) =>
        new(
            BackupReasons.LogTruncated,
            $"Partition {partition.Cut.Live.Id} lost records that were already backed up, so it is copied again. "
                + $"To recover those records, restore a checkpoint from before {time.UtcDateTime:s}Z."
        );

    public static JobFault BaseUnavailable(PartitionPlan partition) =>
        new(
            BackupReasons.PartitionUnavailable,
            $"Partition {partition.Cut.Live.Id} cannot be copied again, so "
                + (partition.NeedsRepair ? "its backup is not repaired: " : "its old records do not expire: ")
                + $"{partition.BaseFailure?.TrimEnd('.')}. Check its replicas."
        );

    public static JobFault BaseTooSlow(PartitionPlan partition) =>
        new(
            BackupReasons.BaseTooSlow,
            $"Copying compacted partition {partition.Cut.Live.Id} took longer than its delete.retention.ms, so "
                + (
                    partition.State.BaseDiscardedAt is null
                        ? "a restore may bring back deleted keys. "
                        : "its old records do not expire. "
                )
                + "Raise that value or the throughput of the backup."
        );

    public static JobFault GroupsHeld(HeldGroups held) =>
        new(
            BackupReasons.GroupOffsetsHeldBack,
            $"The group offsets in the checkpoints have not advanced since {held.Since.UtcDateTime:s}Z, because "
                + $"partition {held.Partition} is not copied to its end. Restored consumers would repeat more records. "
                + "Check that partition for an open transaction, an outage or a gap."
        );

    public static JobFault GroupsUnread(string failure) =>
        new(
            BackupReasons.KafkaRequestFailed,
            $"Some consumer groups cannot be read, so checkpoints keep their earlier offsets: {failure.TrimEnd('.')}. "
                + "Check the brokers."
        );

    public static JobFault TopicsUnreadable(IReadOnlyList<string> topics) =>
        new(
            BackupReasons.TopicsUnreadable,
            $"The backup lacks {Print.Count(topics.Count, "topic")} to which Kafka denies access "
                + $"({(topics.Count > MaxNames ? "such as " : "")}{string.Join(", ", topics.Take(MaxNames))}). "
                + "Allow Read and DescribeConfigs on those topics, or exclude them."
        );

    public static JobFault TopicsHidden(string pattern) =>
        new(
            BackupReasons.TopicsHidden,
            $"The principal may not describe every topic that matches '{pattern}', so the backup may omit some. "
                + "Grant it Read and DescribeConfigs on them, or list only its own topics in spec.topics.include."
        );

    /// <summary>Describes any exception. Only the log has the message of an unexpected one.</summary>
    public static JobFault FaultOf(Exception failure) =>
        (failure as BackupException)?.ToFault()
        ?? new JobFault(
            BackupReasons.UnexpectedFailure,
            $"The pod failed with {failure.GetType().Name} and retries. Report the error in its log."
        );
}
