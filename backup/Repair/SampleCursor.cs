using GitOpsKafka.Backup.Comparison;

namespace GitOpsKafka.Backup.Repair;

/// <summary>
/// The position of a pass over a backup. A pass takes the topics in groups, so that a sample loads only a part of each
/// catalog. The offsets of a group are fixed when it begins, so a busy topic cannot prolong the pass. Immutable.
/// </summary>
internal sealed record SampleCursor
{
    private const int GroupPartitions = 256;

    /// <summary>The name of the last topic in the current group. Empty before the first group.</summary>
    public string LastTopic { get; init; } = "";

    /// <summary>The checkpoint at whose packs the group continues.</summary>
    public long Sequence { get; init; }

    /// <summary>The remaining offsets of the group.</summary>
    public IReadOnlyList<HistoryRange> Ranges { get; init; } = [];

    public bool IsAtEnd(Checkpoint checkpoint) => Ranges.Count == 0 && !LaterTopics(checkpoint).Any();

    /// <summary>Moves to the next group if the current one is finished.</summary>
    public SampleCursor Continue(Checkpoint checkpoint)
    {
        if (Ranges.Count > 0)
            return this;
        var ranges = new List<HistoryRange>();
        var last = LastTopic;
        foreach (var topic in LaterTopics(checkpoint).OrderBy(topic => topic.Name, StringComparer.Ordinal))
        {
            if (ranges.Count >= GroupPartitions)
                break;
            ranges.AddRange(HistoryRange.Of([topic]));
            last = topic.Name;
        }

        return new SampleCursor { LastTopic = last, Ranges = ranges };
    }

    private IEnumerable<TopicState> LaterTopics(Checkpoint checkpoint) =>
        checkpoint.Topics.Where(topic => string.CompareOrdinal(topic.Name, LastTopic) > 0);
}
