namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>How far a mirror has copied records and translated group offsets. Immutable.</summary>
/// <param name="Position">The sum of the source offsets up to which the partitions have been copied.</param>
/// <param name="Topics">All selected topics, sorted by descending lag and then by name.</param>
/// <param name="IncompleteTopics">The topics that have fewer partitions in the target than in the source.</param>
/// <param name="Groups">The groups that have read a copied topic, starting with those that are not synced.</param>
/// <param name="MaxPartitionLag">The highest lag of a single partition.</param>
public sealed record MirrorProgress(
    long Position,
    ImmutableArray<MirroredTopic> Topics,
    ImmutableArray<string> IncompleteTopics,
    ImmutableArray<MirroredGroup> Groups,
    long MaxPartitionLag
)
{
    public long Lag => Topics.Sum(topic => topic.Lag);

    /// <summary>The selected groups that the source lists, but does not let the worker describe.</summary>
    public IReadOnlyList<string> DeniedGroups { get; init; } = [];

    /// <summary>Why the lag may omit a selected topic or partition. Null if it omits none.</summary>
    public string? Doubt { get; init; }

    /// <summary>The offsets from which gaps are detected. Null if they were not read.</summary>
    public MirrorReading? Reading { get; init; }

    /// <param name="backlog">The offsets of each partition in the source that remain to be copied.</param>
    /// <param name="ahead">The groups whose offsets in the target may be beyond a record that they need.</param>
    public static MirrorProgress Of(
        MirrorPositions positions,
        IReadOnlyDictionary<PartitionId, OffsetRange> backlog,
        MirrorOffsets source,
        MirrorOffsets target,
        IReadOnlySet<string> ahead
    )
    {
        var lags = backlog.ToDictionary(partition => partition.Key, partition => SizeOf(partition.Value));
        var withRecords = lags.Keys.Where(partition => lags[partition] > 0 || positions.Of(partition) > 0).ToHashSet();
        var topics = lags.GroupBy(partition => partition.Key.Topic, StringComparer.Ordinal)
            .Select(topic => new MirroredTopic { Name = topic.Key, Lag = topic.Sum(partition => partition.Value) })
            .OrderByDescending(topic => topic.Lag)
            .ThenBy(topic => topic.Name, StringComparer.Ordinal);
        var incomplete = source
            .Partitions.Keys.Where(partition => !target.Partitions.ContainsKey(partition))
            .Select(partition => partition.Topic)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
        var groups = source
            .Groups.Where(group => group.Value.Committed.Count > 0)
            .Select(group => GroupOf(group.Key, withRecords, source, target))
            .UnionBy(source.Unsupported.Select(name => new MirroredGroup { Name = name }), group => group.Name)
            .Select(group => WithReason(group, source, ahead))
            .OrderBy(group => group.Synced)
            .ThenBy(group => group.Name, StringComparer.Ordinal);
        return new MirrorProgress(
            source.Partitions.Keys.Sum(positions.Of),
            [.. topics],
            [.. incomplete],
            [.. groups],
            lags.Values.DefaultIfEmpty().Max()
        )
        {
            DeniedGroups = source.Denied,
        };
    }

    private static MirroredGroup WithReason(MirroredGroup group, MirrorOffsets source, IReadOnlySet<string> ahead)
    {
        if (source.Unsupported.Contains(group.Name) && !group.ActiveInTarget)
            return new MirroredGroup { Name = group.Name, Reason = MirrorChecks.GroupTypeUnsupported };
        return ahead.Contains(group.Name)
            ? new MirroredGroup { Name = group.Name, Reason = MirrorChecks.GroupAheadInTarget }
            : group;
    }

    private static long SizeOf(OffsetRange range) => range.End - range.Start;

    private static long LagOf(OffsetRange range, long position) => SizeOf(MirrorPositions.Remainder(range, position));

    /// <summary>
    /// Compares a group in both clusters. It reads records again if it is further from the end in the target than in
    /// the source. MirrorMaker cannot translate an offset in a partition without records.
    /// </summary>
    private static MirroredGroup GroupOf(
        string id,
        HashSet<PartitionId> withRecords,
        MirrorOffsets source,
        MirrorOffsets target
    )
    {
        var inTarget = target.Groups.GetValueOrDefault(id);
        var isSynced = true;
        var duplicates = 0L;
        foreach (var (partition, committed) in source.Groups[id].Committed)
        {
            var range = source.Partitions[partition];
            if (inTarget is not null && inTarget.Committed.TryGetValue(partition, out var translated))
                duplicates += Math.Max(0, LagOf(target.Partitions[partition], translated) - LagOf(range, committed));
            else if (withRecords.Contains(partition))
                isSynced = false;
        }

        var isActive = inTarget is { HasMembers: true };
        return new MirroredGroup
        {
            Name = id,
            Synced = isSynced,
            Duplicates = isSynced && !isActive ? duplicates : null,
            ActiveInTarget = isActive,
        };
    }
}
