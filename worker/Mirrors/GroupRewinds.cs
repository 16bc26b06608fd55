using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Finds the groups of one mirror that may skip records in the target. MirrorMaker never lowers an offset there, so a
/// group that was rewound in the source stays ahead. A group is safe if the target has as many records after its offset
/// as were copied after its offset in the source. Transactions and compaction leave offsets without records, so the
/// records are counted if the offsets alone do not show that. Not thread-safe. See decision 0062.
/// </summary>
internal sealed class GroupRewinds
{
    /// <summary>Limits the reads of one call. A longer count continues in the next call.</summary>
    private const int MaxFetches = 8;

    private Dictionary<(string Group, PartitionId Partition), Comparison> _comparisons = [];

    /// <param name="backlog">The offsets of each partition in the source that remain to be copied.</param>
    /// <returns>The groups that are ahead in the target, and those whose records are still being counted.</returns>
    public async Task<HashSet<string>> FindAsync(
        IKafkaGroups kafka,
        MirrorPositions positions,
        IReadOnlyDictionary<PartitionId, OffsetRange> backlog,
        MirrorOffsets source,
        MirrorOffsets target,
        CancellationToken cancellationToken
    )
    {
        var comparisons = new Dictionary<(string, PartitionId), Comparison>();
        foreach (var (group, inSource) in source.Groups)
        {
            if (target.Groups.GetValueOrDefault(group) is not { HasMembers: false } inTarget)
                continue;
            foreach (var (partition, committed) in inSource.Committed)
            {
                if (!inTarget.Committed.TryGetValue(partition, out var translated))
                    continue;
                var range = source.Partitions[partition];
                var current = new Comparison(
                    committed,
                    translated,
                    new OffsetRange(Math.Max(committed, range.Start), Math.Min(positions.Of(partition), range.End)),
                    target.Partitions[partition].End - translated,
                    IsExact: backlog[partition].Start >= range.End
                );
                comparisons[(group, partition)] = Continue(_comparisons.GetValueOrDefault((group, partition)), current);
            }
        }

        _comparisons = comparisons;
        for (var fetches = 0; fetches < MaxFetches; fetches++)
        {
            if (!await CountAsync(kafka, cancellationToken))
                break;
        }

        return [.. _comparisons.Where(entry => !entry.Value.IsSafe).Select(entry => entry.Key.Group)];
    }

    /// <summary>Keeps what earlier calls have found, so that a group that only advances is counted once.</summary>
    private static Comparison Continue(Comparison? previous, Comparison current)
    {
        if (previous is null || current.Translated < previous.Translated || (current.IsExact && !previous.IsExact))
            return current;

        // An inexact comparison can hide a small rewind, so one that was observed stands until the group catches up.
        var highest = previous.RewoundFrom ?? previous.Committed;
        if (current.Committed < highest)
            return current.IsExact ? current : current with { RewoundFrom = highest };
        if (current.Committed == previous.Committed && current.Translated == previous.Translated)
            return previous;

        // Users move their groups when the mirror has caught up, so each new offset in the target is then counted.
        var isUseful = previous.IsSafe || (previous.NeedsCount && previous.Remaining < current.Remaining);
        if (!isUseful || current.IsSafe || (current.IsExact && current.Translated != previous.Translated))
            return current;

        // A group that advanced and was rewound between two calls leaves a target that has moved further than it has.
        var lead =
            previous.Lead + (current.Committed - previous.Committed) - (current.Translated - previous.Translated);
        if (lead + Math.Max(previous.Surplus - previous.Remaining, 0) < 0)
            return current;
        return previous with { Committed = current.Committed, Translated = current.Translated, Lead = lead };
    }

    /// <summary>Continues the shortest count of each partition.</summary>
    /// <returns>Whether any count has advanced.</returns>
    private async Task<bool> CountAsync(IKafkaGroups kafka, CancellationToken cancellationToken)
    {
        var pending = _comparisons
            .Where(entry => entry.Value.NeedsCount)
            .OrderBy(entry => entry.Value.Remaining)
            .DistinctBy(entry => entry.Key.Partition)
            .ToList();
        if (pending.Count == 0)
            return false;
        var ranges = pending.ToDictionary(entry => entry.Key.Partition, entry => entry.Value.Uncounted);
        var found = await kafka.FindNextRecordsAsync(ranges, cancellationToken);
        var hasAdvanced = false;
        foreach (var (key, comparison) in pending)
        {
            if (found.GetValueOrDefault(key.Partition) is not { } read || read.CountedTo <= comparison.Uncounted.Start)
                continue;
            hasAdvanced = true;
            _comparisons[key] = comparison with
            {
                Uncounted = new OffsetRange(read.CountedTo, comparison.Uncounted.End),
                Surplus = comparison.Surplus - read.Count,
            };
        }

        return hasAdvanced;
    }

    /// <param name="Uncounted">The copied offsets that the group has not read in the source, until counted.</param>
    /// <param name="Surplus">The records that the group would read in the target, minus those counted.</param>
    /// <param name="IsExact">False if the target may have records that the stored position does not cover.</param>
    private sealed record Comparison(long Committed, long Translated, OffsetRange Uncounted, long Surplus, bool IsExact)
    {
        /// <summary>The offset in the source before a rewind that was observed.</summary>
        public long? RewoundFrom { get; init; }

        /// <summary>How much further the source offset has advanced than the target offset since the count.</summary>
        public long Lead { get; init; }

        public long Remaining => Math.Max(Uncounted.End - Uncounted.Start, 0);

        public bool IsSafe => RewoundFrom is null && Remaining <= Surplus;

        public bool NeedsCount => RewoundFrom is null && Surplus >= 0 && Remaining > Surplus;
    }
}
