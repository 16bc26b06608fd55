using GitOpsKafka.Backup.Comparison;

namespace GitOpsKafka.Backup.Repair;

/// <summary>
/// The known defects of a backup, and the rules for their repair. It is a document of its own, because a defect also
/// affects checkpoints that were stored before it was found. Immutable.
/// </summary>
/// <param name="Defects">Oldest first.</param>
internal sealed record DefectList(IReadOnlyList<Defect> Defects)
{
    public const string Key = "checks/defects";

    /// <summary>How often a partition is copied again within <see cref="RepairPeriod"/>.</summary>
    public const int MaxRepairs = 3;

    public static readonly TimeSpan RepairPeriod = TimeSpan.FromDays(7);

    public static DefectList Empty { get; } = new([]);

    /// <summary>Reads the list or its copy. A backup that has neither has no known defects.</summary>
    /// <exception cref="BackupException">The store failed, or both documents are damaged.</exception>
    public static async Task<DefectList> ReadAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        var document = await repository.Store.GetAsync(Key, cancellationToken);
        if (!Documents.IsIntact(document))
            document = await repository.Store.GetAsync(Copies.KeyOf(Key), cancellationToken) ?? document;
        return document is null ? Empty : repository.DecodeDocument<DefectList>(Key, 0, document);
    }

    /// <summary>Stores the list twice, because nothing else records a hole in the backup.</summary>
    public async Task WriteAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        var document = repository.EncodeDocument(Key, this);
        await repository.Store.PutAsync(Key, document, cancellationToken);
        await repository.Store.PutAsync(Copies.KeyOf(Key), document, cancellationToken);
    }

    public List<Defect> GetOpen() => [.. Defects.Where(defect => defect.IsOpen)];

    /// <summary>Adds findings, and joins them with the open defects that they touch.</summary>
    public DefectList Add(IEnumerable<RangeFinding> findings, DateTimeOffset now)
    {
        var known = Defects.ToLookup(defect => (defect.Range.History, defect.Range.Problem));
        var added = findings.Where(range => !Similar(range).Any(defect => defect.Range.Contains(range))).ToList();
        if (added.Count == 0)
            return this;

        var ranges = new RangeFindings();
        foreach (var range in GetOpen().Select(defect => defect.Range).Concat(added))
            ranges.Add(range);
        var open = ranges.ToList().Select(range => new Defect(range, FirstDetection(range) ?? now));
        return new([.. Defects.Where(defect => !defect.IsOpen).Concat(open).OrderBy(defect => defect.DetectedAt)]);

        IEnumerable<Defect> Similar(RangeFinding range) => known[(range.History, range.Problem)];

        DateTimeOffset? FirstDetection(RangeFinding range) =>
            Similar(range).FirstOrDefault(defect => range.Contains(defect.Range))?.DetectedAt;
    }

    /// <summary>
    /// Returns the histories to copy again. A fault that every copy repeats, or a store that keeps damaging objects,
    /// must not cause endless copies.
    /// </summary>
    public HashSet<HistoryKey> FindRepairs(DateTimeOffset now)
    {
        var replaced = Defects
            .Where(defect => now - defect.ReplacedAt < RepairPeriod)
            .Select(defect => defect.Range.History)
            .Distinct()
            .ToLookup(history => (history.TopicId, history.Partition));
        return
        [
            .. GetOpen()
                .Select(defect => defect.Range.History)
                .Where(history => replaced[(history.TopicId, history.Partition)].Count() < MaxRepairs),
        ];
    }

    /// <summary>Adds a gap for the records of each closing defect that Kafka deleted before the repair.</summary>
    public Checkpoint AddGaps(Checkpoint draft)
    {
        var gaps = new List<BackupGap>();
        foreach (var (defect, partition) in FindClosing(draft))
        {
            var range = defect.Range;
            var end = Math.Min(range.ToOffset, partition?.LogStartOffset ?? 0);
            var gap = new BackupGap(range.Topic, range.History.Partition, range.FromOffset, end, draft.Time);
            if (range.Problem != RangeProblem.Surplus && range.FromOffset < end && !IsListed(gap))
                gaps.Add(gap);
        }

        return gaps.Count == 0 ? draft : draft with { Gaps = [.. draft.Gaps, .. gaps] };

        // A crash between the checkpoint and this list closes a defect twice.
        bool IsListed(BackupGap gap) => draft.Gaps.Any(listed => listed with { DetectedAt = gap.DetectedAt } == gap);
    }

    /// <summary>Returns the defects that a checkpoint closes, each with its closed form.</summary>
    public Dictionary<Defect, Defect> Close(Checkpoint checkpoint) =>
        FindClosing(checkpoint)
            .Distinct()
            .ToDictionary(
                entry => entry.Defect,
                entry =>
                    entry.Defect with
                    {
                        ClosedBy = checkpoint.Sequence,
                        ReplacedAt =
                            entry.Partition?.Generation > entry.Defect.Range.History.Generation
                                ? checkpoint.Time
                                : null,
                    }
            );

    /// <summary>Removes the defects that affect no retained checkpoint and no longer limit repairs.</summary>
    public DefectList Expire(long firstCheckpoint, DateTimeOffset now) =>
        new([
            .. Defects.Where(defect => !(defect.ClosedBy <= firstCheckpoint) || now - defect.ReplacedAt < RepairPeriod),
        ]);

    /// <summary>Returns the parts of the defects that a restore of these topics needs.</summary>
    public IEnumerable<RangeFinding> FindAffecting(IEnumerable<TopicState> topics) =>
        from needed in HistoryRange.Of(topics)
        join range in Defects.Select(defect => defect.Range) on needed.History equals range.History
        where range.FromOffset < needed.To && needed.From < range.ToOffset
        select range with
        {
            FromOffset = Math.Max(range.FromOffset, needed.From),
            ToOffset = Math.Min(range.ToOffset, needed.To),
        };

    /// <summary>Only a recovery point closes a defect, because a restore would use the previous one.</summary>
    private IEnumerable<(Defect Defect, PartitionState? Partition)> FindClosing(Checkpoint checkpoint)
    {
        if (!checkpoint.IsComplete || GetOpen() is not { Count: > 0 } open)
            yield break;
        var topics = checkpoint.Topics.ToDictionary(topic => topic.Id, StringComparer.Ordinal);
        foreach (var defect in open)
        {
            var history = defect.Range.History;
            var partition = topics.GetValueOrDefault(history.TopicId)?.Partitions.ElementAtOrDefault(history.Partition);
            if (partition?.Generation != history.Generation || partition.LogStartOffset >= defect.Range.ToOffset)
                yield return (defect, partition);
        }
    }
}
