using GitOpsKafka.Backup.Capture.Offsets;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Backup.Retention;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Capture.Monitoring;

/// <summary>
/// Turns what happens in a backup into its status, its log and its counters. The methods about rounds have one caller.
/// Otherwise thread-safe.
/// </summary>
/// <param name="stallThreshold">How long a transaction can block a partition before it is reported.</param>
internal sealed class CaptureMonitor(CaptureMetrics metrics, TimeSpan stallThreshold, ILogger logger)
{
    private const int MaxWarningsPerReason = 5;

    /// <summary>How long a truncation or a slow base is reported after the round that found it.</summary>
    private static readonly TimeSpan NoticePeriod = TimeSpan.FromHours(24);

    private readonly Lock _gate = new();
    private readonly StallDetector _stalls = new(stallThreshold);
    private List<(DateTimeOffset Time, JobFault Warning)> _notices = [];
    private volatile CaptureStatus _status = new();

    public CaptureStatus Status => _status;

    public DefectLedger Defects { get; } = new(logger);

    /// <summary>Loads the recovery points, unless the status already has the backup's newest checkpoint.</summary>
    public async Task LoadAsync(BackupRepository repository, Checkpoint? last, CancellationToken cancellationToken)
    {
        await Defects.LoadAsync(repository, cancellationToken);
        if (_status.Points is not null && _status.Last?.Hash == last?.Hash)
            return;
        var points = await RecoveryPoints.ReadAsync(
            repository,
            damage => logger.ProblemFound(damage.Reason, damage.Message),
            cancellationToken
        );
        Update(status => status with { Points = points, Last = last });
        logger.BackupOpened(repository.Location, last?.Sequence ?? 0);
    }

    /// <summary>
    /// Publishes the lag before the copying, so that it also grows while no checkpoint can be stored.
    /// </summary>
    public void RoundPlanned(RoundPlan plan)
    {
        if (_status.Fault is not null || _status.Last is not { IsComplete: true })
            Update(status => status with { LagRecords = plan.Lag });
    }

    public void CheckpointStored(RoundPlan plan, Checkpoint checkpoint, IReadOnlyList<JobFault> shardFailures)
    {
        var stalled = _stalls.Observe(plan.Cut);
        var unavailable = plan.Partitions.Where(partition => partition.Failure is not null).ToList();
        List<JobFault> warnings =
        [
            .. unavailable.Take(MaxWarningsPerReason).Select(CaptureWarnings.Unavailable),
            .. stalled
                .Take(MaxWarningsPerReason)
                .Select(stall => CaptureWarnings.Stalled(stall.Partition, stall.Since)),
            .. plan
                .Partitions.Where(partition => partition is { BaseFailure: not null, Failure: null })
                .Take(MaxWarningsPerReason)
                .Select(CaptureWarnings.BaseUnavailable),
            .. shardFailures.Take(MaxWarningsPerReason),
            .. UpdateNotices(plan),
        ];
        if (checkpoint is { IsComplete: true, HeldGroups: { } held } && checkpoint.Time - held.Since >= stallThreshold)
            warnings.Add(CaptureWarnings.GroupsHeld(held));
        warnings.AddRange(plan.Cut.HiddenPatterns.Take(MaxWarningsPerReason).Select(CaptureWarnings.TopicsHidden));
        if (plan.Cut.Groups.Failure is { } groupFailure)
            warnings.Insert(0, CaptureWarnings.GroupsUnread(groupFailure));
        if (plan.Cut.HiddenTopics.Count > 0)
            warnings.Insert(0, CaptureWarnings.TopicsUnreadable(plan.Cut.HiddenTopics));

        foreach (var warning in warnings.Except(_status.Warnings))
            logger.ProblemFound(warning.Reason, warning.Message);
        if (SkippedGroups.Describe(checkpoint, reported: _status.Last) is { } skipped)
            logger.ProblemFound(skipped.Reason, skipped.Message);
        foreach (var gap in plan.NewGaps)
            logger.GapFound(gap.Topic, gap.Partition, gap.FromOffset, gap.ToOffset - 1);
        var records = checkpoint.Packs.Sum(pack => pack.Records);
        logger.CheckpointStored(checkpoint.Sequence, checkpoint.IsComplete, records, checkpoint.Hash);
        metrics.CountCheckpoint();
        Update(status =>
            status with
            {
                Points = checkpoint.IsComplete ? status.Points?.Append(checkpoint.ToSummary()) : status.Points,
                Last = checkpoint,
                LagRecords = plan.Lag,
                HasBacklog = plan.Partitions.Any(partition => partition.HasBacklog),
                StalledPartitions = stalled.Count,
                UnavailablePartitions = unavailable.Count,
                Warnings = warnings,
                Fault = null,
            }
        );
    }

    public void RoundFailed(Exception failure)
    {
        var fault = Count(failure, previous: _status.Fault, "round");
        Update(status => status with { Fault = fault });
    }

    public void RetentionRan(RetentionResult result)
    {
        if (result.DeletedObjects > 0)
            logger.ObjectsExpired(result.DeletedObjects);
        foreach (var restoreId in result.PinnedBy)
            logger.RetentionSuspended(restoreId);
        // After a repair from a copy, no later check finds the damage.
        foreach (var damage in result.Damaged)
            logger.DamageFound(damage.Key, damage.Problem);
        var first = result.First?.ToSummary();
        Update(status =>
            status with
            {
                Points = first is null ? status.Points : status.Points?.StartingAt(first),
                RetentionFault = null,
            }
        );
    }

    public void RetentionFailed(Exception failure)
    {
        var fault = Count(failure, previous: _status.RetentionFault, "retention run");
        Update(status => status with { RetentionFault = fault });
    }

    public void SweepFailed(Exception failure) => Count(failure, previous: _status.Fault, "sweep of abandoned packs");

    /// <summary>Counts a failure, and logs it unless it repeats the previous one.</summary>
    private JobFault Count(Exception failure, JobFault? previous, string activity)
    {
        var fault = CaptureWarnings.FaultOf(failure);
        metrics.CountFault(fault.Reason);
        if (fault != previous)
            logger.ActivityFailed(failure is BackupException ? null : failure, activity, fault.Reason, fault.Message);
        return fault;
    }

    private IEnumerable<JobFault> UpdateNotices(RoundPlan plan)
    {
        var now = plan.Cut.Time;
        List<JobFault> found =
        [
            .. plan.Partitions.Where(partition => partition.IsBaseTooSlow).Select(CaptureWarnings.BaseTooSlow),
            .. plan
                .Partitions.Where(partition => partition.WasTruncated)
                .Select(partition => CaptureWarnings.Truncated(partition, now)),
        ];
        _notices.RemoveAll(notice => now - notice.Time >= NoticePeriod || found.Contains(notice.Warning));
        _notices = [.. _notices.Concat(found.Select(warning => (now, warning))).TakeLast(MaxWarningsPerReason)];
        return _notices.Select(notice => notice.Warning);
    }

    private void Update(Func<CaptureStatus, CaptureStatus> change)
    {
        lock (_gate)
            _status = change(_status);
    }
}
