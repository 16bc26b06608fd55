namespace GitOpsKafka.Backup.Comparison;

/// <summary>Collects findings in bounded memory, and joins those that touch. Not thread-safe.</summary>
internal sealed class RangeFindings
{
    /// <summary>The limit for each history and problem. The last range then grows to cover the further ones.</summary>
    public const int MaxRanges = 20;

    private const string Widened = "the range joins several ranges, and offsets between them are not affected";

    private readonly Dictionary<(HistoryKey, RangeProblem), List<RangeFinding>> _ranges = [];

    public void Add(RangeFinding finding)
    {
        if (finding.FromOffset >= finding.ToOffset || IsExplainedByDamage(finding))
            return;
        if (!_ranges.TryGetValue((finding.History, finding.Problem), out var ranges))
            _ranges[(finding.History, finding.Problem)] = ranges = [];

        var index = ranges.FindIndex(range =>
            range.FromOffset <= finding.ToOffset && finding.FromOffset <= range.ToOffset
        );
        if (index >= 0)
            ranges[index] = Join(ranges[index], finding);
        else if (ranges.Count >= MaxRanges)
            ranges[^1] = Join(ranges[^1], finding) with { Cause = Widened };
        else
            ranges.Add(finding);
    }

    /// <summary>Returns the findings by topic, partition and offset.</summary>
    public List<RangeFinding> ToList() =>
        [
            .. _ranges
                .Values.SelectMany(ranges => ranges)
                .Where(finding => !IsExplainedByDamage(finding))
                .OrderBy(finding => finding.Topic, StringComparer.Ordinal)
                .ThenBy(finding => finding.History.Partition)
                .ThenBy(finding => finding.FromOffset),
        ];

    /// <summary>The records of an unreadable block also look like a hole.</summary>
    private bool IsExplainedByDamage(RangeFinding finding) =>
        finding.Problem == RangeProblem.Missing
        && _ranges.TryGetValue((finding.History, RangeProblem.Damaged), out var damaged)
        && damaged.Exists(range => range.Contains(finding));

    private static RangeFinding Join(RangeFinding first, RangeFinding second) =>
        first with
        {
            FromOffset = Math.Min(first.FromOffset, second.FromOffset),
            ToOffset = Math.Max(first.ToOffset, second.ToOffset),
        };
}
