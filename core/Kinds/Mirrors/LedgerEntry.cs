namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>How far the offsets of one source partition are accounted for. It is stored as JSON. Immutable.</summary>
/// <param name="Next">Each lower offset was copied, has no record, is in a gap, or preceded the mirror.</param>
/// <param name="TargetMin">A lower bound for the offset in the target that follows the copies of those offsets.</param>
/// <param name="TargetMax">An upper bound for that offset.</param>
/// <param name="Position">The position of the mirror at the last check.</param>
/// <param name="End">The end offset of the source at the last check.</param>
public sealed record LedgerEntry(long Next, long TargetMin, long TargetMax, long Position, long End)
{
    public string? TopicId { get; init; }

    /// <summary>The ID of the topic in the target. Null if it is unknown.</summary>
    public string? TargetTopicId { get; init; }

    /// <summary>Whether the source had removed the offset at which the mirror would resume.</summary>
    public bool IsOutOfRange { get; init; }

    /// <summary>Whether a mirror that starts at the end found the partition empty, and has no position yet.</summary>
    public bool StartedEmpty { get; init; }
}
