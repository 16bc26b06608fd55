using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>A range of source offsets that a mirror has not copied, or may not have copied. Immutable.</summary>
public sealed record MirrorGap
{
    [Required, Description("Name of the topic in the source.")]
    public string Topic { get; init; } = "";

    [Required, Description("Number of the partition.")]
    public int Partition { get; init; }

    [Required, Description("The first offset of the range in the source.")]
    public long FirstOffset { get; init; }

    [Required, Description("The last offset of the range in the source.")]
    public long LastOffset { get; init; }

    [Required]
    [Description(
        "Skipped if the range was not copied. With any other reason, the target may have its records. Skipped, "
            + "TopicRecreated and RetentionTooShort make the condition CaughtUp false, and the others make it unknown."
    )]
    public MirrorGapReason Reason { get; init; }

    [Required, Description("Time when the gap was detected.")]
    public DateTimeOffset DetectedAt { get; init; }
}

/// <summary>
/// Why a range is a gap. The status lists the gaps in this order. A ledger stores the numbers, so add members at the end.
/// </summary>
public enum MirrorGapReason
{
    /// <summary>The mirror did not copy the range, and never will.</summary>
    Skipped,

    /// <summary>The topic has another ID. The mirror may skip the new topic's offsets below its position.</summary>
    TopicRecreated,

    /// <summary>The partition ends before the mirror's position, so the mirror may skip reused offsets.</summary>
    LogTruncated,

    /// <summary>The topic was deleted before the mirror reported the range as copied.</summary>
    TopicDeleted,

    /// <summary>The offsets do not show that the mirror has copied the range, or the target has lost it.</summary>
    Unverified,

    /// <summary>The target deletes records earlier than the source, although no manifest asks for that.</summary>
    RetentionTooShort,
}
