namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Accounts for the offsets of one partition between two checks. MirrorMaker resumes at its stored position whatever
/// the ID of the topic is, and its consumer resets a position that is out of range without an error. A stored position
/// can also be a minute behind what was copied, so the growth of the target decides whether a removed range was copied.
/// Not thread-safe. See decision 0062.
/// </summary>
/// <param name="state">
/// Stopped only if the tasks have had the time to store their final positions. Null if the state is not settled.
/// </param>
/// <param name="isOverdue">Whether the partition has been pending for so long that a result is required.</param>
internal sealed class PartitionCheck(ConnectorState? state, bool resetsToEnd, bool isOverdue)
{
    private readonly List<(long From, long To, MirrorGapReason Reason)> _gaps = [];

    /// <summary>The gaps that were found. Each end is exclusive.</summary>
    public IReadOnlyList<(long From, long To, MirrorGapReason Reason)> Gaps => _gaps;

    /// <summary>Whether offsets are gone, and a later position may still show that they were copied.</summary>
    public bool IsPending { get; private set; }

    private bool IsStopped => state == ConnectorState.Stopped;

    /// <summary>Returns the next entry of a partition that exists in the source.</summary>
    /// <param name="isNew">Whether a partition without an entry was created after the mirror had selected it.</param>
    /// <param name="wasMissing">Whether an earlier check has found that the source had deleted it.</param>
    public LedgerEntry Check(LedgerEntry? entry, PartitionReading now, bool isNew, bool wasMissing)
    {
        // One broker may only lack the metadata, so the target is compared when it has the partition again.
        if (now.IsMissingInTarget && entry is { TargetMax: > 0 })
            return entry;

        // MirrorMaker recreates a deleted topic in the target, and continues at its position.
        if (HasTargetLostCopies(entry, now))
        {
            Add(0, now.Source.End, MirrorGapReason.Unverified);
            entry = entry is null ? null : RestartTarget(entry, now);
        }

        var next = CheckSource(entry, now, isNew, wasMissing);
        return next with { TargetTopicId = now.TargetTopicId ?? entry?.TargetTopicId };
    }

    /// <summary>Returns the next entry of a selected partition that the source no longer lists.</summary>
    public LedgerEntry CheckMissing(LedgerEntry entry, long position)
    {
        var next = position > entry.Position ? Math.Max(entry.Next, position) : entry.Next;
        IsPending = next < entry.End && !IsStopped && !isOverdue;
        if (IsPending)
            return entry;
        Add(next, entry.End, MirrorGapReason.TopicDeleted);
        return entry with { Next = Math.Max(next, entry.End) };
    }

    private LedgerEntry CheckSource(LedgerEntry? entry, PartitionReading now, bool isNew, bool wasMissing)
    {
        // Without topic IDs, only its absence shows that a topic was recreated.
        if (entry is not null && (HasChanged(entry.TopicId, now.TopicId) ?? wasMissing))
        {
            Add(entry.Next, entry.End, MirrorGapReason.TopicDeleted);
            Add(0, Math.Max(entry.Position, now.Position), MirrorGapReason.TopicRecreated);
            entry = Start(now, PositionOf(now));
        }
        else if (FindTruncatedPosition(entry, now) is { } position)
        {
            Add(0, position, MirrorGapReason.LogTruncated);
            entry = Start(now, Math.Max(PositionOf(now), now.Source.Start));
        }
        else if (entry is null && isNew && now.Source.Start > 0)
        {
            entry = new LedgerEntry(0, 0, 0, 0, now.Source.End) { TopicId = now.TopicId };
        }
        else if (entry is null)
        {
            // The records that were removed before the mirror started are not its loss. A single removed offset
            // after the position is usually the marker of the last copied transaction.
            var adoptsStart = now.Position == 0 || now.Source.Start == now.Position + 1;
            entry = Start(now, adoptsStart ? now.Source.Start : now.Position);
        }

        return Continue(entry, now);
    }

    /// <returns>Null if one of the IDs is unknown.</returns>
    private static bool? HasChanged(string? earlierId, string? id) =>
        earlierId is null || id is null ? null : earlierId != id;

    /// <summary>Retention does not count, because it changes neither the end of a partition nor its topic ID.</summary>
    private static bool HasTargetLostCopies(LedgerEntry? entry, PartitionReading now) =>
        entry is null
            ? now.Position > 0 && now.TargetEnd == 0
            : now.TargetEnd < entry.TargetMax
                || (now.Position > 0 && HasChanged(entry.TargetTopicId, now.TargetTopicId) == true);

    /// <summary>Replaces the bounds that belong to an earlier log in the target.</summary>
    private static LedgerEntry RestartTarget(LedgerEntry entry, PartitionReading now) =>
        entry with
        {
            TargetMin = Math.Max(0, now.TargetEnd - Math.Max(0, now.Source.End - entry.Next)),
            TargetMax = now.TargetEnd,
        };

    /// <summary>
    /// A position beyond the end belongs to an earlier log, and shows no progress in the current one.
    /// </summary>
    private static long PositionOf(PartitionReading now) => now.Position > now.Source.End ? 0 : now.Position;

    /// <returns>A position that the partition no longer reaches, unless an earlier check has found it.</returns>
    private static long? FindTruncatedPosition(LedgerEntry? entry, PartitionReading now)
    {
        var wasFound = entry is not null && entry.Position > entry.End;
        if (wasFound && entry!.Position == now.Position)
            return null;
        var position = Math.Max(now.Position, wasFound ? 0 : entry?.Position ?? 0);
        return position > now.Source.End ? position : null;
    }

    private static LedgerEntry Start(PartitionReading now, long next) =>
        new(next, Math.Max(0, now.TargetEnd - (now.Source.End - next)), now.TargetEnd, now.Position, now.Source.End)
        {
            TopicId = now.TopicId,
        };

    private LedgerEntry Continue(LedgerEntry entry, PartitionReading now)
    {
        var position = PositionOf(now);
        var resumedAt = now.Source.Start;

        // The consumer also starts at the end of a partition that has no position yet.
        if (resetsToEnd && (resumedAt > entry.Next || entry.IsOutOfRange || MayHaveSkippedStart(entry, now)))
            resumedAt = Math.Max(resumedAt, position);
        if (resumedAt <= entry.Next)
        {
            // A position that advances although no record arrives was changed through the API of Kafka Connect.
            if (position > entry.Position && now.TargetEnd == entry.TargetMin)
                Add(entry.Next, position, MirrorGapReason.Skipped);
            return Advance(entry, now, Math.Max(entry.Next, now.BacklogStart));
        }

        // The target has received one record for each offset, so the position is merely behind.
        if (now.TargetEnd - entry.TargetMax == now.Source.End - entry.Next)
            return Advance(entry, now, now.Source.End);

        var hasSkipped = position > resumedAt && now.TargetEnd - entry.TargetMin == now.RecordsBeforePosition;
        if (hasSkipped)
        {
            Add(entry.Next, resumedAt, MirrorGapReason.Skipped);
        }
        else if (IsStopped)
        {
            AddGapsOfStoppedMirror(entry, now, resumedAt);
        }
        else if (isOverdue)
        {
            // A paused task keeps the records that it has fetched, and copies them when it resumes.
            var isCertain = state == ConnectorState.Running && now.TargetEnd == entry.TargetMin;
            Add(entry.Next, resumedAt, isCertain ? MirrorGapReason.Skipped : MirrorGapReason.Unverified);
        }
        else
        {
            IsPending = true;
            return entry;
        }

        return Advance(entry, now, Math.Max(resumedAt, position));
    }

    /// <summary>If no check has seen the first records arrive, the target must have one for each offset.</summary>
    private static bool MayHaveSkippedStart(LedgerEntry entry, PartitionReading now) =>
        entry.Position == 0
        && (!entry.StartedEmpty || (entry.End == 0 && now.TargetEnd - entry.TargetMax < now.Position));

    /// <summary>
    /// Returns whether the mirror has been running since the partition was empty. Its first records must reach the
    /// target by the next check, because MirrorMaker may not have found the partition yet.
    /// </summary>
    private bool HasStartedEmpty(LedgerEntry entry, PartitionReading now) =>
        resetsToEnd
        && state == ConnectorState.Running
        && now is { Position: 0, IsMissingInTarget: false }
        && (now.Source.End == 0 || (entry.StartedEmpty && (entry.End == 0 || now.TargetEnd > entry.TargetMax)));

    /// <summary>
    /// The position of a stopped mirror is final, unless a crash left records in the target beyond it.
    /// </summary>
    private void AddGapsOfStoppedMirror(LedgerEntry entry, PartitionReading now, long resumedAt)
    {
        var position = Math.Max(entry.Next, PositionOf(now));
        var surplus = (now.TargetEnd - entry.TargetMax) - (position - entry.Next);
        if (surplus != 0)
            Add(entry.Next, Math.Min(position, resumedAt), MirrorGapReason.Unverified);
        Add(position, resumedAt, surplus <= 0 ? MirrorGapReason.Skipped : MirrorGapReason.Unverified);
    }

    private LedgerEntry Advance(LedgerEntry entry, PartitionReading now, long next)
    {
        // Each offset becomes at most one record.
        var max = Math.Min(now.TargetEnd, entry.TargetMax + (next - entry.Next));
        var min = Math.Max(entry.TargetMin, now.TargetEnd - Math.Max(0, now.Source.End - next));
        if (IsStopped && max == now.TargetEnd)
            min = max;
        return new LedgerEntry(next, min, Math.Max(min, max), now.Position, now.Source.End)
        {
            TopicId = now.TopicId ?? entry.TopicId,
            IsOutOfRange = now.Position > 0 && now.Position < now.Source.Start,
            StartedEmpty = HasStartedEmpty(entry, now),
        };
    }

    private void Add(long from, long to, MirrorGapReason reason)
    {
        // A single offset may be the marker of the last copied transaction.
        if (to - from == 1 && reason == MirrorGapReason.Skipped)
            reason = MirrorGapReason.Unverified;
        if (from < to)
            _gaps.Add((from, to, reason));
    }
}
