namespace GitOpsKafka.Backup.Capture.Offsets;

/// <summary>
/// Keeps group offsets out of a checkpoint until it has the records that their consumers wrote. Kafka does not say
/// where a consumer writes, so every partition must reach the high watermark that was read after the offsets. It uses
/// no clock and no I/O. See decision 0044.
/// </summary>
/// <param name="previous">The last checkpoint, complete or not. Null if there is none.</param>
/// <param name="round">The finished round.</param>
internal sealed class GroupHoldback(Checkpoint? previous, RoundPlan round)
{
    /// <summary>The partitions whose log is still that of the last checkpoint, with their state in it.</summary>
    private readonly Dictionary<PartitionId, (PartitionPlan Plan, PartitionState Before)> _continued = round
        .Partitions.Where(partition => partition is { WasTruncated: false, Previous: not null })
        .ToDictionary(partition => partition.Cut.Live.Id, partition => (partition, partition.Previous!));

    /// <summary>Returns the checkpoint with the newest offsets that are safe.</summary>
    /// <param name="draft">The checkpoint with the offsets of the cut.</param>
    public Checkpoint Apply(Checkpoint draft)
    {
        var unreachable = round.Partitions.FirstOrDefault(partition =>
            partition.Cut.Failure is not null || WasPurged(partition.Cut.Live.Id, partition.OvertakenTo, draft.Groups)
        );
        var behind = round.Partitions.Where(plan => plan.State.NextOffset < plan.Cut.HighWatermark).ToList();
        if ((unreachable ?? behind.FirstOrDefault()) is not { } cause)
            return draft;

        var earlier = previous?.HeldGroups ?? new HeldGroups(draft.Time, Partition: "", previous?.Time);
        var held = earlier with { Partition = $"{cause.Cut.Live.Id}", Pending = Advance(earlier.Pending) };
        var safe = KeepContinued(previous?.Groups ?? []);
        if (held.Pending is { Watermarks: [] } reached)
        {
            safe = reached.Groups;
            held = new HeldGroups(draft.Time, held.Partition, reached.ReadAt);
        }

        var groups = Limit(draft.Groups, safe);
        if (OffsetsOf(groups).SequenceEqual(OffsetsOf(draft.Groups)))
            return draft;

        // Pending offsets are never replaced. Overlapping transactions would otherwise keep all offsets pending.
        if (held.Pending is null && unreachable is null)
            held = held with { Pending = new PendingGroups(draft.Time, draft.Groups, behind.ConvertAll(WatermarkOf)) };
        return draft with { Groups = groups, HeldGroups = held, Topics = KeepUnreadRecords(draft, groups) };
    }

    /// <summary>Removes the watermarks that this round reached.</summary>
    /// <returns>Null if the offsets can no longer become safe.</returns>
    private PendingGroups? Advance(PendingGroups? pending)
    {
        if (pending is null)
            return null;
        var remaining = new List<Watermark>();
        foreach (var watermark in pending.Watermarks)
        {
            var id = new PartitionId(watermark.Topic, watermark.Partition);
            if (!_continued.TryGetValue(id, out var partition))
                return null;
            if (partition.Plan.Gaps.Any(gap => gap.From < watermark.Offset && WasPurged(id, gap.To, pending.Groups)))
                return null;
            if (partition.Plan.State.NextOffset < watermark.Offset)
                remaining.Add(watermark);
        }

        return new PendingGroups(pending.ReadAt, KeepContinued(pending.Groups), remaining);
    }

    /// <summary>Removes the offsets of partitions that were deleted, recreated or truncated.</summary>
    private IReadOnlyList<GroupState> KeepContinued(IReadOnlyList<GroupState> groups) =>
        [
            .. groups.Select(group =>
                group with
                {
                    Offsets = [.. group.Offsets.Where(offset => _continued.ContainsKey(IdOf(offset)))],
                }
            ),
        ];

    /// <summary>
    /// Lowers each offset to the safe one. Without a safe one it becomes 0, because a consumer without an offset may
    /// start at the end of the partition.
    /// </summary>
    private static List<GroupState> Limit(IReadOnlyList<GroupState> current, IReadOnlyList<GroupState> safe)
    {
        var limits = safe.SelectMany(group => group.Offsets, (group, offset) => (group.Name, Offset: offset))
            .ToDictionary(entry => (entry.Name, IdOf(entry.Offset)), entry => entry.Offset);
        return
        [
            .. current.Select(group =>
                group with
                {
                    Offsets = [.. group.Offsets.Select(offset => Lower(group, offset))],
                }
            ),
        ];

        GroupOffset Lower(GroupState group, GroupOffset offset)
        {
            var limit = limits.GetValueOrDefault((group.Name, IdOf(offset)));
            limit ??= new GroupOffset(offset.Topic, offset.Partition, Offset: 0);
            return limit.Offset < offset.Offset ? limit : offset;
        }
    }

    /// <summary>
    /// Keeps the log start from passing an offset that is held back, so that a restore has the records that the group
    /// reads again. A group that has not moved does not count, or an abandoned one would keep deleted records alive.
    /// </summary>
    private List<TopicState> KeepUnreadRecords(Checkpoint draft, List<GroupState> groups)
    {
        var unread = OffsetsOf(groups)
            .Zip(OffsetsOf(draft.Groups), (stored, live) => (Stored: stored, Live: live))
            .Where(pair => pair.Stored.Offset < pair.Live.Offset || IsRepartitionTopic(pair.Stored.Topic))
            .ToLookup(pair => IdOf(pair.Stored), pair => pair.Stored.Offset);
        return
        [
            .. draft.Topics.Select(topic =>
                topic with
                {
                    Partitions = [.. topic.Partitions.Select(state => Keep(topic, state))],
                }
            ),
        ];

        PartitionState Keep(TopicState topic, PartitionState state)
        {
            var id = new PartitionId(topic.Name, state.Partition);
            var before = _continued.GetValueOrDefault(id).Before;
            if (!unread.Contains(id) || before?.Generation != state.Generation)
                return state;
            var needed = Math.Max(unread[id].Min(), before.LogStartOffset);
            return state with { LogStartOffset = Math.Min(needed, state.LogStartOffset) };
        }
    }

    /// <summary>
    /// Returns whether a group still needs records that were deleted before they were copied. Only the earlier offsets
    /// of their producer then bring them back.
    /// </summary>
    /// <param name="deletedTo">The end of the deleted offsets. Null if there are none.</param>
    private static bool WasPurged(PartitionId id, long? deletedTo, IReadOnlyList<GroupState> groups) =>
        deletedTo is not null
        && (IsRepartitionTopic(id.Topic) || OffsetsOf(groups).Any(read => IdOf(read) == id && read.Offset < deletedTo));

    /// <summary>Kafka Streams deletes the records of such a topic soon after it commits their offsets.</summary>
    private static bool IsRepartitionTopic(string topic) => topic.EndsWith("-repartition", StringComparison.Ordinal);

    private static IEnumerable<GroupOffset> OffsetsOf(IEnumerable<GroupState> groups) =>
        groups.SelectMany(group => group.Offsets);

    private static PartitionId IdOf(GroupOffset offset) => new(offset.Topic, offset.Partition);

    private static Watermark WatermarkOf(PartitionPlan plan) =>
        new(plan.Cut.Live.Id.Topic, plan.Cut.Live.Id.Number, plan.Cut.HighWatermark);
}
