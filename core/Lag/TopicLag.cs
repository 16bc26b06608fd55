namespace GitOpsKafka.Core.Lag;

/// <summary>
/// The lag of a consumer group in one topic. The totals ignore partitions without a committed offset. Immutable.
/// </summary>
/// <param name="Partitions">The partitions that have a committed offset or a member, sorted by number.</param>
/// <param name="Retention">The topic's <c>retention.ms</c>. Null if it is unlimited or unknown.</param>
public sealed record TopicLag(string Topic, ImmutableArray<PartitionLag> Partitions, TimeSpan? Retention)
{
    /// <summary>The sum of the lag of the partitions. Null if the lag of any partition is unknown.</summary>
    public long? Records { get; } =
        Partitions.All(partition => partition.Committed is null || partition.Records is not null)
            ? Partitions.Sum(partition => partition.Records)
            : null;

    /// <summary>
    /// The highest lag of a partition in seconds. Null if that of any partition is unknown. A lag of one record is
    /// ignored, because it can be the marker at the end of a transaction, which some consumers never commit.
    /// </summary>
    public double? Seconds { get; } =
        Partitions.All(partition => partition.Committed is null || partition.Seconds is not null)
            ? Partitions.Where(partition => partition.Records > 1).Max(partition => partition.Seconds) ?? 0
            : null;

    /// <summary>The number of records that retention deleted before the group read them.</summary>
    public long ExpiredRecords => Partitions.Sum(partition => partition.ExpiredRecords);

    /// <summary>
    /// The seconds until the oldest unread record is old enough to be deleted. It is 0 if unread records were already
    /// deleted, and null if the retention is unlimited or either value is unknown.
    /// </summary>
    public double? RetentionMarginSeconds
    {
        get
        {
            if (ExpiredRecords > 0)
                return 0;
            return Retention?.TotalSeconds - Seconds is { } margin ? Math.Max(margin, 0) : null;
        }
    }
}
