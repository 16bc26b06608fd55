namespace GitOpsKafka.Core.Lag;

/// <summary>The lag of a consumer group in one partition. Immutable.</summary>
/// <param name="Committed">Null if the group has not committed an offset.</param>
/// <param name="Offsets">Null if the leader of the partition is unavailable.</param>
/// <param name="Seconds">The estimated age of the oldest unread record, 0 if there is none, or null if unknown.</param>
/// <param name="Member">The member to which the partition is assigned, if any.</param>
public sealed record PartitionLag(
    int Number,
    long? Committed,
    OffsetRange? Offsets,
    double? Seconds,
    GroupMember? Member
)
{
    /// <summary>
    /// The end offset minus the committed offset, or null if either is unknown. It is 0 if the committed offset is
    /// beyond the end, which happens after a log was truncated.
    /// </summary>
    public long? Records => Offsets?.End - Committed is { } lag ? Math.Max(lag, 0) : null;

    /// <summary>The number of records that retention deleted before the group read them.</summary>
    public long ExpiredRecords => Math.Max(Offsets?.Start - Committed ?? 0, 0);
}
