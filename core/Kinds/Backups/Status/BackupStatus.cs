using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Backups.Status;

/// <summary>Computes the status of a KafkaBackup and its audit events from the report of its first pod. Pure.</summary>
public static class BackupStatus
{
    private const string RecoveryPointCheck = "RecoveryPointHealthy";
    private const string HistoryCheck = "HistoryHealthy";
    private const string DrillCheck = "DrillHealthy";
    private const string AccessCheck = "AclsAndQuotasIncluded";
    private const string GroupsCheck = "GroupsIncluded";

    /// <param name="backup">The live resource, with the latest status whose events were published.</param>
    public static StatusUpdate Next(
        KubeObject live,
        KafkaBackup backup,
        PodObservation pods,
        BackupObjectsCache objects,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        var previous = backup.Status ?? new KafkaBackupStatus();
        var report = pods.Report?.Backup;
        var status = (report is null ? previous : WithReport(previous, report, backup.Spec)) with
        {
            ObservedGeneration = live.Generation,
            Commit = live.Annotation(MetadataKeys.Commit),
            WorkerImage = pods.WorkerImage ?? previous.WorkerImage,
        };
        var health = PodHealth.Of(
            live,
            BackupIdentity.Of(backup, live.Uid),
            status.WorkerImage,
            pods,
            objects,
            observed,
            now
        ) ?? PodHealth.WithRejection(HealthOf(backup.Spec, report), pods.Work, live);
        var external = observed.FindExternalCluster(BackupIdentity.Of(backup).ClusterKey);
        var drillProblem = external is null ? null : ExternalTargets.FindDrillProblem(external);
        ImmutableArray<CheckResult> checks = [.. Checks(backup.Spec, status, report, drillProblem, now)];
        ImmutableArray<CheckResult>? access = report is { Recent.Count: > 0 } ? [.. CheckAccess(backup, report)] : null;
        status = status with
        {
            Conditions =
            [
                .. Conditions.Next(previous.Conditions, health, live.Generation, now),
                .. Conditions.Next(previous.Conditions, checks, [], live.Generation, now),
                .. Conditions.Next(previous.Conditions, access, [AccessCheck, GroupsCheck], live.Generation, now),
            ],
        };
        return new StatusUpdate(status, report is null ? [] : [.. EventsOf(backup.Key, previous, report)]);
    }

    private static KafkaBackupStatus WithReport(KafkaBackupStatus status, BackupReport report, KafkaBackupSpec spec) =>
        status with
        {
            FirstRecoverablePoint = StatusValues.PointOf(report.First),
            LastRecoverablePoint = StatusValues.PointOf(report.Recent is [.., var last] ? last : null),
            Topics = report.Topics,
            Partitions = report.Partitions,
            LagRecords = report.LagRecords,
            GapCount = report.GapCount,
            Gaps = [.. report.Gaps.Select(gap => gap with { DetectedAt = StatusValues.ToSeconds(gap.DetectedAt) })],
            DefectCount = report.DefectCount,
            Defects =
            [
                .. report.Defects.Select(defect =>
                    defect with
                    {
                        DetectedAt = StatusValues.ToSeconds(defect.DetectedAt),
                    }
                ),
            ],
            UnapprovedRetention =
                report.UnapprovedRetention == DurationText.TryParse(spec.Retention) ? spec.Retention : null,
            LastDrill = report.LastDrill is { } drill ? DrillOf(drill) : status.LastDrill,
        };

    private static DrillStatus DrillOf(DrillReport drill) =>
        new()
        {
            Succeeded = drill.Fault is null,
            FinishedAt = StatusValues.ToSeconds(drill.FinishedAt),
            Checkpoint = drill.Checkpoint,
            DurationMs = (long)drill.Duration.TotalMilliseconds,
            Records = drill.Records,
            Bytes = drill.Bytes,
            ComparedRecords = drill.ComparedRecords,
            Message = drill.Fault is { } fault ? $"{fault.Message} [{fault.Reason}]" : null,
        };

    private static Health HealthOf(KafkaBackupSpec spec, BackupReport? report)
    {
        if (spec.Suspend)
            return new Health.Ready("Suspended", "nothing is backed up while spec.suspend is true");
        return report is { Recent.Count: > 0 }
            ? new Health.Ready("BackupRunning", $"a checkpoint is taken every {spec.Interval}")
            : new Health.Progressing(ReconcileProgress.JobRunning, "waiting for the first complete checkpoint");
    }

    private static IEnumerable<CheckResult> Checks(
        KafkaBackupSpec spec,
        KafkaBackupStatus status,
        BackupReport? report,
        string? drillProblem,
        DateTimeOffset now
    )
    {
        if (status.LastRecoverablePoint is { } last)
            yield return CheckRecoveryPoint(spec, last, status.Defects, report, now);
        if (status.GapCount is { } gaps)
        {
            yield return gaps == 0
                ? CheckResult.Healthy(HistoryCheck, "NoGaps", "every record was copied before Kafka deleted it")
                : CheckResult.Unhealthy(
                    HistoryCheck,
                    "GapsDetected",
                    "Kafka deleted records before they were copied (see status.gaps); "
                        + "raise the retention of those topics, shorten spec.interval or add shards"
                );
        }

        if (spec.Drill is not null && drillProblem is not null)
        {
            yield return CheckResult.Unhealthy(DrillCheck, "DrillNotAllowed", drillProblem);
        }
        else if (spec.Drill is not null && status.LastDrill is { } drill)
        {
            yield return drill.Message is { } failure
                ? CheckResult.Unhealthy(DrillCheck, "DrillFailed", failure)
                : CheckResult.Healthy(DrillCheck, "DrillSucceeded", "the last drill restored and verified its topics");
        }
    }

    /// <summary>Reports nothing for a KafkaCluster, on which the backup is a super user.</summary>
    private static IEnumerable<CheckResult> CheckAccess(KafkaBackup backup, BackupReport report)
    {
        if (report.SkippedGroups is { } skipped)
            yield return CheckResult.Unhealthy(GroupsCheck, skipped.Reason, skipped.Message);
        if (report.Unreadable is { } parts)
        {
            yield return CheckResult.Unhealthy(
                AccessCheck,
                "AccessUnreadable",
                $"the last checkpoint has no {string.Join(" and no ", parts)}, because Kafka rejected the request; "
                    + "to include them, allow Describe (acls) and DescribeConfigs (quotas) on the cluster"
            );
        }
        else if (backup.Spec.ClusterRef.Kind == ExternalKafkaCluster.KindName)
        {
            yield return CheckResult.Healthy(AccessCheck, "AccessIncluded", "the last checkpoint has ACLs and quotas");
        }
    }

    private static CheckResult CheckRecoveryPoint(
        KafkaBackupSpec spec,
        RecoveryPoint last,
        IReadOnlyList<BackupDefect> defects,
        BackupReport? report,
        DateTimeOffset now
    )
    {
        if (now - last.Time > BackupSchedule.OverdueAfter(spec))
        {
            var time = last.Time.UtcDateTime.ToString("s", CultureInfo.InvariantCulture);
            return CheckResult.Unhealthy(
                RecoveryPointCheck,
                "CheckpointOverdue",
                $"the last complete checkpoint is from {time}Z; if the Ready condition shows no cause, "
                    + "add shards or raise spec.maxBytesPerSecond"
            );
        }

        // A pod that restarts has no report, but its defects remain.
        if (report is null && defects is [var defect, ..])
        {
            return CheckResult.Unhealthy(
                RecoveryPointCheck,
                BackupDefect.ReasonOf(defect.Problem),
                "the last checkpoint has defects (see status.defects); the backup repairs them when its pod runs"
            );
        }

        return report?.Warnings is [var warning, ..]
            ? CheckResult.Unhealthy(RecoveryPointCheck, warning.Reason, warning.Message)
            : CheckResult.Healthy(RecoveryPointCheck, "CheckpointCurrent", "the last checkpoint is recent");
    }

    private static IEnumerable<PlatformEvent> EventsOf(ResourceKey key, KafkaBackupStatus previous, BackupReport report)
    {
        foreach (var checkpoint in CheckpointsAfter(previous.LastRecoverablePoint, report.Recent))
        {
            yield return new PlatformEvent.CheckpointStored(
                key,
                checkpoint.Sequence,
                checkpoint.Time,
                checkpoint.Hash,
                checkpoint.Commit
            );
        }

        if (report.LastDrill is { } drill && StatusValues.ToSeconds(drill.FinishedAt) != previous.LastDrill?.FinishedAt)
        {
            yield return new PlatformEvent.DrillFinished(
                key,
                drill.FinishedAt,
                drill.Checkpoint,
                drill.Records,
                (long)drill.Duration.TotalMilliseconds,
                drill.Fault?.Reason,
                drill.Fault?.Message
            );
        }
    }

    /// <summary>
    /// Returns the checkpoints that follow the recorded one. It is found by its hash, because the sequence numbers
    /// start again in a new storage location.
    /// </summary>
    private static IEnumerable<CheckpointSummary> CheckpointsAfter(
        RecoveryPoint? recorded,
        IReadOnlyList<CheckpointSummary> recent
    )
    {
        if (recorded is null)
            return recent;
        return recent.Any(checkpoint => checkpoint.Hash == recorded.Hash)
            ? recent.SkipWhile(checkpoint => checkpoint.Hash != recorded.Hash).Skip(1)
            : recent.Where(checkpoint => checkpoint.Time >= recorded.Time);
    }
}
