using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Core.Kinds.Backups.Status;

/// <summary>Computes the status of a KafkaRestore and its audit events from the report of its pod. Pure.</summary>
public static class RestoreStatus
{
    /// <summary>The reason of a restore that was deleted while no pod could remove its ACLs.</summary>
    public const string FenceRemains = nameof(FenceRemains);

    /// <summary>The reason of a restore that has completed without the damaged records of its backup.</summary>
    public const string RestoreIncomplete = nameof(RestoreIncomplete);

    private const int MaxMissingRanges = 100;

    private static readonly JobFault NoCause = new(
        BackupReasons.RestoreInvalid,
        "the pod reported no cause; see its log"
    );

    /// <param name="restore">The live resource, with the latest status whose events were published.</param>
    public static StatusUpdate Next(
        KubeObject live,
        KafkaRestore restore,
        PodObservation pods,
        BackupObjectsCache objects,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        var previous = restore.Status ?? new KafkaRestoreStatus();
        var report = restore.NeedsPod ? pods.Report?.Restore : null;
        var status = report is null ? previous : WithReport(previous, report, pods.Report!.Fault);
        status = status with
        {
            ObservedGeneration = live.Generation,
            Commit = live.Annotation(MetadataKeys.Commit),
            // The status of an ended restore does not change with an upgrade.
            WorkerImage = (restore.NeedsPod ? pods.WorkerImage : null) ?? previous.WorkerImage,
            Phase = status.Phase ?? RestorePhase.Pending,
            Source = (restore.NeedsPod ? SourceOf(restore, observed) : null) ?? previous.Source,
        };
        var health = HealthOf(live, restore with { Status = status }, pods, objects, observed, now);
        health = PodHealth.WithRejection(health, pods.Work, live);
        status = status with { Conditions = Conditions.Next(previous.Conditions, health, live.Generation, now) };
        return new StatusUpdate(status, report is null ? [] : [.. EventsOf(restore, previous, status, report)]);
    }

    /// <summary>Returns the event for a restore that is deleted before its pod has reported the end.</summary>
    public static PlatformEvent.RestoreFinished Abandoned(KafkaRestore restore, bool remainsFenced)
    {
        var failure = remainsFenced
            ? new JobFault(
                FenceRemains,
                "the pod was deleted before it could remove the ACLs that deny access to the topics; create the "
                    + "restore again with the same name and spec, and let it finish or delete it in the background"
            )
            : new JobFault(BackupReasons.RestoreCanceled, "the resource was deleted before the restore had ended");
        var status = restore.Status ?? new KafkaRestoreStatus();
        return FinishedEvent(restore, status with { Failure = failure }, wasAlreadyCompleted: false);
    }

    /// <returns>Null if the restore references no KafkaBackup, or if a related resource is missing.</returns>
    private static RestoreSource? SourceOf(KafkaRestore restore, ObservedState observed) =>
        BackupInputs.Find(BackupIdentity.Of(restore), observed) is { Source: not null } inputs
            ? new RestoreSource(inputs.Storage, inputs.Encryption)
            : null;

    private static KafkaRestoreStatus WithReport(KafkaRestoreStatus status, RestoreReport report, JobFault? fault)
    {
        // A restarted pod is pending until it has read its plan again. The topics stay fenced during that time.
        if (report.Phase == RestorePhase.Pending && status.Phase is not (null or RestorePhase.Pending))
            return status;

        return status with
        {
            Phase = report.Phase,
            WasAlreadyCompleted = report.WasAlreadyCompleted ? true : null,
            Point = StatusValues.PointOf(report.Checkpoint) ?? status.Point,
            Topics = report.Topics,
            TotalRecords = report.TotalRecords,
            TotalBytes = report.TotalBytes,
            RestoredRecords = report.RestoredRecords,
            Progress = ProgressOf(report),
            Groups = report.Groups,
            Fenced = report.IsFenced,
            StartedAt = StatusValues.ToSeconds(report.StartedAt),
            FinishedAt = StatusValues.ToSeconds(report.FinishedAt),
            Failure = report.Phase == RestorePhase.Failed ? fault ?? NoCause : null,
            Missing = report.Missing.Count > 0 ? [.. report.Missing.Take(MaxMissingRanges)] : null,
            MissingRanges = report.Missing.Count > 0 ? report.Missing.Count : null,
            UntouchedTopics = report.UntouchedTopics,
            Warnings = report.Warnings,
        };
    }

    private static string? ProgressOf(RestoreReport report)
    {
        if (report.Phase == RestorePhase.Completed)
            return "100%";
        return report.TotalRecords > 0 ? $"{(long)(100m * report.RestoredRecords / report.TotalRecords)}%" : null;
    }

    /// <summary>Returns why an ended restore is not a success, or null.</summary>
    private static JobFault? ProblemOf(KafkaRestoreStatus status)
    {
        if (
            status
            is not { Failure: null, Phase: RestorePhase.Completed, Missing: { } missing, MissingRanges: { } total }
        )
            return status.Failure;
        return new JobFault(
            RestoreIncomplete,
            $"the backup is incomplete, so the restore completed without {MissingRange.Summarize(missing, total)}; "
                + "delete this resource to accept the loss, or repair the backup and restore those topics again"
        );
    }

    private static Health HealthOf(
        KubeObject live,
        KafkaRestore restore,
        PodObservation pods,
        BackupObjectsCache objects,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        var status = restore.Status!;
        if (live.IsTerminating && restore.NeedsPod)
        {
            var cause = pods.Error ?? pods.Report?.Fault?.Message;
            return new Health.Retrying(
                "Deleting",
                "waiting for the pod to stop and to remove the ACLs that deny access to the topics"
                    + (cause is null ? "" : $" ({cause})")
                    + "; to delete the resource and keep those ACLs, remove the finalizer "
                    + MetadataKeys.TeardownFinalizer
            );
        }

        if (ProblemOf(status) is { } failure)
        {
            var fence = status.Fenced == true ? "; clients cannot use the topics until you delete this resource" : "";
            return new Health.Stalled(failure.Reason, failure.Message + fence);
        }

        if (status.WasAlreadyCompleted == true)
        {
            return new Health.Ready(
                RestoreClaims.RestoreAlreadyCompleted,
                "nothing was written, because a restore with this name and spec had already completed; "
                    + "to restore again, use a new name"
            );
        }

        if (status.Phase == RestorePhase.Completed)
        {
            var topics = Print.Count(status.Topics ?? 0, "topic");
            var groups = Print.Count(status.Groups ?? 0, "consumer group");
            return new Health.Ready("RestoreCompleted", $"restored {topics} and the offsets of {groups}");
        }

        return PodHealth.Of(
            live,
            BackupIdentity.Of(restore, live.Uid),
            status.WorkerImage,
            pods,
            objects,
            observed,
            now
        ) ?? new Health.Progressing(ReconcileProgress.JobRunning, DescribeStep(status.Phase));
    }

    private static string DescribeStep(RestorePhase? phase) =>
        phase switch
        {
            RestorePhase.Restoring => "writing the records",
            RestorePhase.Verifying => "comparing the restored records with the backup",
            RestorePhase.Committing => "setting the offsets of the consumer groups",
            _ => "reading the backup",
        };

    private static IEnumerable<PlatformEvent> EventsOf(
        KafkaRestore restore,
        KafkaRestoreStatus previous,
        KafkaRestoreStatus status,
        RestoreReport report
    )
    {
        if (previous.Point is null && status.Point is { } point && !report.WasAlreadyCompleted)
        {
            yield return new PlatformEvent.RestoreStarted(
                restore.Key,
                restore.Metadata.Uid ?? "",
                point.Checkpoint,
                point.Hash,
                report.Topics,
                report.TotalRecords
            );
        }

        var isFinished = status.Phase is RestorePhase.Completed or RestorePhase.Failed;
        if (isFinished && (status.Phase, status.Failure?.Reason) != (previous.Phase, previous.Failure?.Reason))
            yield return FinishedEvent(restore, status, report.WasAlreadyCompleted);
    }

    private static PlatformEvent.RestoreFinished FinishedEvent(
        KafkaRestore restore,
        KafkaRestoreStatus status,
        bool wasAlreadyCompleted
    ) =>
        new(
            restore.Key,
            restore.Metadata.Uid ?? "",
            status.Topics ?? 0,
            status.RestoredRecords ?? 0,
            status.Groups ?? 0,
            (long)((status.FinishedAt - status.StartedAt)?.TotalMilliseconds ?? 0),
            wasAlreadyCompleted,
            ProblemOf(status)?.Reason,
            ProblemOf(status)?.Message
        );
}
