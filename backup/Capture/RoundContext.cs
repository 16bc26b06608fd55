namespace GitOpsKafka.Backup.Capture;

/// <summary>What all partitions of a round have in common. Immutable.</summary>
/// <param name="Sequence">The number of the round's checkpoint, and the generation of the histories it begins.</param>
/// <param name="Time">The time of the cut.</param>
/// <param name="PreviousTime">The time of the last checkpoint. Null if there is none.</param>
/// <param name="Retention">The retention period of the backup. Null if it keeps everything.</param>
internal sealed record RoundContext(
    long Sequence,
    DateTimeOffset Time,
    DateTimeOffset? PreviousTime,
    TimeSpan? Retention
)
{
    /// <summary>The histories with a defect, which a new base must replace. Null if there are none.</summary>
    public IReadOnlySet<HistoryKey>? Repairs { get; init; }

    /// <summary>Whether the last checkpoint is lost, so that a partition that looks new may have a copy.</summary>
    public bool IsProgressLost { get; init; }

    /// <summary>The group offsets of the last checkpoint, at which this round may hold the groups.</summary>
    public required ILookup<PartitionId, long> PreviousOffsets { get; init; }
}
