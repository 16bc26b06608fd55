namespace GitOpsKafka.Core.Events;

/// <summary>
/// The location of an event in the event topic, and the position in a chain that the event claims. Immutable.
/// </summary>
public sealed record AuditLogPosition(int Partition, long Offset, string Producer, long Sequence)
{
    public override string ToString() =>
        Producer.Length == 0
            ? $"partition {Partition} offset {Offset}"
            : $"{Producer} #{Sequence} (partition {Partition} offset {Offset})";
}

/// <summary>
/// A difference between the audit log and what was published. The name of each case is the <c>kind</c> in the JSON
/// report. A closed hierarchy. Immutable.
/// </summary>
public closed record AuditLogFinding
{
    /// <summary>Returns a one-line description.</summary>
    public abstract string Describe();

    /// <summary>False for a finding that a crash of the producer can cause.</summary>
    public virtual bool IsTampering => true;

    /// <summary>
    /// The record is not a GitOpsKafka event. If it was one originally, its link is also reported as
    /// <see cref="Missing"/>.
    /// </summary>
    public sealed record Malformed(AuditLogPosition Position, string Reason) : AuditLogFinding
    {
        public override string Describe() => $"malformed: {Position}: {Reason}";
    }

    /// <summary>
    /// The record key differs from the event's <c>partitionkey</c> or subject, so the order per resource is not
    /// guaranteed.
    /// </summary>
    public sealed record KeyMismatch(AuditLogPosition Position, string Key, string PartitionKey) : AuditLogFinding
    {
        public override string Describe() => $"key mismatch: {Position}: record key {Key}, partitionkey {PartitionKey}";
    }

    /// <summary>
    /// The event does not follow from the previous event. Either it was altered, or the previous event was altered and
    /// given a matching chain value. Later links are checked against its stored value, so one altered event causes one
    /// finding.
    /// </summary>
    /// <param name="Previous">The previous event; null if this event is the first in its chain.</param>
    public sealed record Altered(AuditLogPosition Position, AuditLogPosition? Previous) : AuditLogFinding
    {
        public override string Describe() =>
            Previous is null ? $"altered: {Position}" : $"altered: {Position}, or the link to it from {Previous}";
    }

    /// <summary>
    /// The links <paramref name="From"/> to <paramref name="To"/>, inclusive, were not found. The link after the gap
    /// cannot be checked.
    /// </summary>
    /// <param name="After">The event before the gap; null if the gap is at the start.</param>
    /// <param name="Before">
    /// The event after the gap; null if the gap is at the end, which only a chain head that is kept elsewhere reveals.
    /// </param>
    public sealed record Missing(string Producer, long From, long To, AuditLogPosition? After, AuditLogPosition? Before)
        : AuditLogFinding
    {
        public override string Describe() =>
            $"missing: {Producer} #{From}{(To > From ? $" to #{To}" : "")}, "
            + $"{(After is null ? "at the start" : $"after {After}")}{(Before is null ? "" : $", before {Before}")}";
    }

    /// <summary>
    /// A partition does not start at offset 0, because records were deleted or the retention was finite for some time.
    /// A chain that ended within the removed records leaves no gap.
    /// </summary>
    /// <param name="First">The offset of the first remaining record.</param>
    public sealed record Removed(int Partition, long First) : AuditLogFinding
    {
        public override string Describe() => $"removed: partition {Partition}, all records before offset {First}";
    }

    /// <summary>A producer reported that the topic replaced an earlier one, whose events are lost.</summary>
    public sealed record Recreated(AuditLogPosition Position) : AuditLogFinding
    {
        public override string Describe() => $"recreated: {Position} reports that the event topic was recreated";
    }

    /// <summary>Another event claims the same sequence number and fits the chain better.</summary>
    public sealed record Inserted(AuditLogPosition Position, AuditLogPosition Genuine) : AuditLogFinding
    {
        public override string Describe() => $"inserted: {Position}; the genuine event is {Genuine}";
    }

    /// <summary>
    /// The same bytes occur twice. A producer can cause this if it crashes before the delivery is acknowledged.
    /// </summary>
    public sealed record Repeated(AuditLogPosition Position, AuditLogPosition First) : AuditLogFinding
    {
        public override string Describe() => $"repeated: {Position}; first at {First}";

        public override bool IsTampering => false;
    }

    /// <summary>The sequence numbers of a producer decrease within one partition.</summary>
    /// <param name="Previous">
    /// The preceding event of the same producer in the partition, which has the higher sequence number.
    /// </param>
    public sealed record OutOfOrder(AuditLogPosition Position, AuditLogPosition Previous) : AuditLogFinding
    {
        public override string Describe() => $"out of order: {Position} comes after {Previous}";
    }

    /// <summary>
    /// The link is intact but differs from the head that was recorded elsewhere, so the chain was rewritten at or
    /// before this link.
    /// </summary>
    public sealed record Rewritten(AuditLogPosition Position, ChainHead Recorded) : AuditLogFinding
    {
        public override string Describe() =>
            $"rewritten: {Position} does not match the recorded chain head ({Recorded.Chain[..12]}…)";
    }

    /// <summary>The audit checkpoint cannot be trusted, so its heads were not compared with the log.</summary>
    public sealed record InvalidCheckpoint(string Reason) : AuditLogFinding
    {
        public override string Describe() => $"invalid audit checkpoint: {Reason}";
    }
}
