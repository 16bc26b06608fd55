using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Decides what one round copies from one partition, and what the checkpoint then records. It uses no clock and no
/// I/O. Not thread-safe.
/// </summary>
internal sealed class PartitionPlan
{
    /// <summary>An unfinished first copy is never discarded after a shorter interruption.</summary>
    private static readonly TimeSpan MinInterruption = TimeSpan.FromHours(1);

    /// <summary>How long a repair waits after a new base was discarded because it took too long.</summary>
    private static readonly TimeSpan SlowRepairPause = TimeSpan.FromDays(1);

    private readonly RoundContext _round;
    private readonly TopicCut _topic;
    private readonly string _topicId;
    private readonly bool _isAdded;
    private readonly List<OffsetRange> _gaps = [];
    private bool _hasBaseAdvanced;
    private bool _hasAdvanced;
    private bool _wasBaseOvertaken;

    /// <param name="previous">The partition of the same topic ID in the last checkpoint. Null if it is new.</param>
    /// <param name="isAdded">Whether the last checkpoint has the topic, but not yet this partition.</param>
    public PartitionPlan(RoundContext round, TopicCut topic, PartitionCut cut, PartitionState? previous, bool isAdded)
    {
        _round = round;
        _topic = topic;
        _topicId = TopicIds.Format(topic.Live.Id);
        WasUnavailable = previous?.IsUnavailable ?? false;
        Previous = previous;
        Cut = cut;
        Failure = cut.Failure ?? (cut.IsRolledBack ? null : FindStaleLeader(cut.Live, previous));
        State = previous ?? NewHistory() with { BeganAt = null, IsFirstCopy = !round.IsProgressLost };

        // All offsets of an added partition are newer than the last checkpoint, so those that Kafka deletes are a gap.
        _isAdded = isAdded;
        if (isAdded)
            State = State with { NextOffset = 0, LogStartOffset = 0, BeganAt = round.Time };
        if (Failure is null)
            Begin();
    }

    public PartitionCut Cut { get; }

    /// <summary>The state in the last checkpoint. Null if the partition is new.</summary>
    public PartitionState? Previous { get; }

    /// <summary>The state for the checkpoint. It is final after <see cref="Finish"/>.</summary>
    public PartitionState State { get; private set; }

    /// <summary>Why the partition could not be read in this round. Null if it could.</summary>
    public string? Failure { get; private set; }

    /// <summary>Whether a new history replaces one whose last records Kafka has lost.</summary>
    public bool WasTruncated { get; private set; }

    /// <summary>The offsets that Kafka deleted before they were copied.</summary>
    public IReadOnlyList<OffsetRange> Gaps => _gaps;

    /// <summary>The end of the offsets that Kafka deleted between the cut and the copy. Null for none.</summary>
    public long? OvertakenTo { get; private set; }

    /// <summary>Why a new base could not be read in this round. Null if it could, or if there is none.</summary>
    public string? BaseFailure { get; private set; }

    /// <summary>Whether a first copy or a new base took so long that it may lack tombstones.</summary>
    public bool IsBaseTooSlow { get; private set; }

    /// <summary>Whether the previous round could not read the partition.</summary>
    public bool WasUnavailable { get; }

    /// <summary>Whether the history has reached the cut.</summary>
    public bool IsCaughtUp { get; private set; }

    /// <summary>Whether another round would copy more right away.</summary>
    public bool HasBacklog => Failure is null && (!IsCaughtUp || (State.PendingBase is not null && _hasBaseAdvanced));

    /// <summary>
    /// Whether the checkpoint can be a recovery point. A partition that fails blocks it only once. A leader change
    /// therefore leaves no recovery point without its records, and a long outage does not affect other partitions. An
    /// unfinished history blocks it, because a restore would prefer that part to an earlier, whole copy. A first copy
    /// has no such predecessor, so it blocks the recovery point only while it advances.
    /// </summary>
    public bool AllowsRecoveryPoint =>
        Failure is null ? IsCaughtUp : WasUnavailable && (State.CaughtUpAt is not null || IsStalledFirstCopy);

    private bool IsStalledFirstCopy => State.IsFirstCopy && !_hasAdvanced;

    /// <summary>Whether the current history has a defect that a new base will repair.</summary>
    public bool NeedsRepair => _round.Repairs?.Contains(KeyOf(State.Generation)) == true;

    private bool WasNeverReadable => State is { BeganAt: null, NextOffset: 0 };

    private bool IsCompacted => _topic.Configuration.IsCompacted;

    /// <summary>Returns the ranges to copy. Call it before <see cref="Finish"/>.</summary>
    public IEnumerable<CopyTask> GetTasks()
    {
        if (Failure is not null)
            yield break;
        if (State.NextOffset < Cut.End)
            yield return CreateTask(State.Generation, State.NextOffset, State.LeaderEpoch);
        if (State.PendingBase is { } pending && pending.NextOffset < Cut.End)
        {
            var task = CreateTask(pending.Generation, pending.NextOffset, pending.LeaderEpoch);
            yield return task with
            {
                IsPendingBase = true,
            };
        }
    }

    /// <summary>Applies the outcomes of the tasks.</summary>
    /// <param name="finishedAt">When the copying ended.</param>
    public void Finish(IReadOnlyDictionary<HistoryKey, CopyOutcome> outcomes, DateTimeOffset finishedAt)
    {
        if (State.PendingBase is { } pending && outcomes.TryGetValue(KeyOf(pending.Generation), out var copied))
            AdvanceBase(pending, copied, finishedAt);

        var isValid = !outcomes.TryGetValue(KeyOf(State.Generation), out var outcome) || Advance(outcome, finishedAt);
        if (Failure is null && isValid && State.PendingBase?.NextOffset >= Cut.End && !NeedsDeletedRecords())
            State = PromoteBase();
        IsCaughtUp = Failure is null && isValid && State.NextOffset >= Cut.End;
        State = State with
        {
            CaughtUpAt = IsCaughtUp ? _round.Time : State.CaughtUpAt,
            IsFirstCopy = State.IsFirstCopy && !IsCaughtUp,
            IsUnavailable = Failure is not null,
        };
    }

    private void Begin()
    {
        WasTruncated = Cut.IsRolledBack || Cut.End < State.NextOffset;
        if (WasTruncated || WasNeverReadable || IsInterruptedBase())
            State = NewHistory() with { IsFirstCopy = State.IsFirstCopy };

        if (Cut.LogStart > State.NextOffset)
        {
            _gaps.Add(new OffsetRange(State.NextOffset, Cut.LogStart));
            State = State with { NextOffset = Cut.LogStart, LeaderEpoch = null, LastBatch = null };
        }

        var pending = IsCompacted || NeedsRepair ? State.PendingBase : null;
        if (pending is null && (IsBaseDue() || IsRepairDue()))
            pending = new PendingBase(_round.Sequence, Cut.LogStart, BeganAt: _round.Time);
        State = State with { LogStartOffset = Cut.LogStart, PendingBase = pending };
    }

    /// <summary>Returns whether a first copy paused for so long that it may have missed tombstones.</summary>
    private bool IsInterruptedBase()
    {
        var pause = _round.Time - _round.PreviousTime;
        return IsCompacted
            && State.CaughtUpAt is null
            && pause > MinInterruption
            && pause.Value.TotalMilliseconds > _topic.Configuration.DeleteRetentionMs;
    }

    /// <summary>
    /// The blocks of a compacted partition expire only when a newer base replaces them, which also removes deleted
    /// keys from the backup.
    /// </summary>
    private bool IsBaseDue() =>
        IsCompacted
        && State.CaughtUpAt is not null
        && _round.Time - (State.BaseDiscardedAt ?? State.BeganAt) >= _round.Retention;

    private bool IsRepairDue() => NeedsRepair && !(_round.Time - State.BaseDiscardedAt < SlowRepairPause);

    private void AdvanceBase(PendingBase pending, CopyOutcome outcome, DateTimeOffset finishedAt)
    {
        BaseFailure = outcome.Failure;
        _wasBaseOvertaken = outcome.Gaps.Any(gap => gap.To > Cut.LogStart);
        _hasBaseAdvanced = outcome.Failure is null && outcome.Position > pending.NextOffset;
        State = State with
        {
            PendingBase = pending with
            {
                NextOffset = outcome.Position,
                LeaderEpoch = outcome.LastEpoch,
                LastBatch = outcome.Position > pending.NextOffset ? outcome.LastBatch : pending.LastBatch,
            },
        };

        // A base that began in this round already has blocks, so only the next round can discard it.
        if (pending.Generation == _round.Sequence)
            return;
        if (outcome.IsTruncated)
        {
            State = State with { PendingBase = null };
        }
        else if (MayLackTombstones(outcome, finishedAt - pending.BeganAt))
        {
            // Another attempt would be as slow, so it waits for the next retention period.
            IsBaseTooSlow = true;
            State = State with { PendingBase = null, BaseDiscardedAt = _round.Time };
        }
    }

    /// <summary>Compaction removes a tombstone only after delete.retention.ms, and then leaves a hole.</summary>
    private bool MayLackTombstones(CopyOutcome outcome, TimeSpan? lag) =>
        IsCompacted && outcome.HasCompactedOffsets && lag?.TotalMilliseconds > _topic.Configuration.DeleteRetentionMs;

    /// <summary>
    /// A broker that is cut off from the controller still reports itself as the leader. Its offsets stand still, and
    /// would look like a truncation.
    /// </summary>
    private static string? FindStaleLeader(LivePartition partition, PartitionState? previous) =>
        partition.LeaderEpoch < previous?.LeaderEpoch
            ? $"its leader has epoch {partition.LeaderEpoch}, but the backup has epoch {previous.LeaderEpoch}, so the "
                + "broker is cut off from the controller, or the cluster was rolled back and a replica is offline"
            : null;

    /// <returns>Whether the history is still a true copy of the partition.</returns>
    private bool Advance(CopyOutcome outcome, DateTimeOffset finishedAt)
    {
        // Retention often deletes the oldest segment just as a new history starts to read it.
        var isNew = State.Generation == _round.Sequence;
        _gaps.AddRange(outcome.Gaps.Where(gap => !isNew || _isAdded || gap.From != State.NextOffset));
        OvertakenTo = outcome.Gaps.Max(gap => (long?)gap.To);
        Failure = outcome.Failure;
        _hasAdvanced = outcome.Position > State.NextOffset;
        State = State with
        {
            NextOffset = outcome.Position,
            LeaderEpoch = outcome.LastEpoch,
            LastBatch = _hasAdvanced ? outcome.LastBatch : State.LastBatch,
        };

        // A first copy has no alternative, and another one would be as slow.
        if (State.CaughtUpAt is null && !isNew)
            IsBaseTooSlow = MayLackTombstones(outcome, finishedAt - State.BeganAt);
        if (!outcome.IsTruncated && !MayLackTombstones(outcome, finishedAt - State.CaughtUpAt))
            return true;

        // A round begins at most one history of a partition. If this is it, the next round finds the truncation again.
        if (isNew)
            return false;
        WasTruncated = outcome.IsTruncated;
        State = State.PendingBase?.Generation == _round.Sequence ? PromoteBase() : NewHistory();
        return false;
    }

    /// <summary>
    /// Returns whether this checkpoint may need records that Kafka has deleted, which only the current history has.
    /// </summary>
    private bool NeedsDeletedRecords() =>
        _wasBaseOvertaken
        || _round
            .PreviousOffsets[Cut.Live.Id]
            .Any(offset => offset >= Previous?.LogStartOffset && offset < Cut.LogStart);

    private PartitionState PromoteBase()
    {
        var pending = State.PendingBase!;
        return NewHistory() with
        {
            Generation = pending.Generation,
            NextOffset = pending.NextOffset,
            LeaderEpoch = pending.LeaderEpoch,
            LastBatch = pending.LastBatch,
        };
    }

    private PartitionState NewHistory() =>
        new()
        {
            Partition = Cut.Live.Id.Number,
            Generation = _round.Sequence,
            NextOffset = Cut.LogStart,
            LogStartOffset = Cut.LogStart,
            BeganAt = _round.Time,
        };

    private HistoryKey KeyOf(long generation) => new(_topicId, Cut.Live.Id.Number, generation);

    private CopyTask CreateTask(long generation, long from, int? lastEpoch) =>
        new(KeyOf(generation), Cut.Live, GetRetentionClass(), from, Cut.End, lastEpoch);

    private RetentionClass GetRetentionClass()
    {
        if (IsCompacted)
            return RetentionClass.Compacted;
        var effective = _topic.Configuration.Effective;
        var isPermanent =
            effective.GetValueOrDefault("retention.ms") == "-1"
            && effective.GetValueOrDefault("retention.bytes") == "-1";
        return isPermanent ? RetentionClass.Permanent : RetentionClass.Expiring;
    }
}
