using System.Diagnostics.Metrics;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Platform.BackupProtocol;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>The gauges of a job. Only pod 0 has values, and only for the gauges of its kind of job.</summary>
internal static class JobGauges
{
    /// <param name="job">Null for a shard other than 0.</param>
    public static void Register(IMeterFactory meters, IJob? job)
    {
        var meter = meters.Create(CaptureMetrics.MeterName);
        RegisterBackup(meter, job as CoordinatorJob);
        RegisterChecks(meter, job as CoordinatorJob);
        RegisterDrill(meter, job as CoordinatorJob);
        RegisterRestore(meter, job as RestoreJob);
    }

    private static void RegisterBackup(Meter meter, CoordinatorJob? job)
    {
        Add(
            meter,
            "gitopskafka.backup.last_recoverable.timestamp",
            "s",
            "Unix time of the last recovery point, or 0 if there is none or the store has not been read",
            () => job is null ? null : LastRecoverable(job.Status)
        );
        Add(meter, "gitopskafka.backup.interval", "s", "Time between checkpoints", () => job?.Interval.TotalSeconds);
        Add(
            meter,
            "gitopskafka.backup.lag.records",
            "{record}",
            "Offsets that were in Kafka but not in the backup at the last check",
            () => job?.Status.LagRecords
        );
        Add(
            meter,
            "gitopskafka.backup.gaps",
            "{gap}",
            "Offset ranges that Kafka deleted before they were copied, within the retention period",
            () => job is null ? null : job.Status.Last?.Gaps.Count ?? 0
        );
        Add(
            meter,
            "gitopskafka.backup.stalled.partitions",
            "{partition}",
            "Partitions that an open transaction has blocked for 5 minutes",
            () => job?.Status.StalledPartitions
        );
        Add(
            meter,
            "gitopskafka.backup.unavailable.partitions",
            "{partition}",
            "Partitions that could not be read for the last checkpoint",
            () => job?.Status.UnavailablePartitions
        );
        Add(meter, "gitopskafka.backup.failing", unit: null, "1 if the last round failed, otherwise 0", () =>
            job is null ? null : ToNumber((job.Status.Fault ?? job.Status.Omission) is not null)
        );
    }

    private static void RegisterChecks(Meter meter, CoordinatorJob? job)
    {
        Add(
            meter,
            "gitopskafka.backup.defects",
            "{defect}",
            "Offset ranges in which the newest recovery point is damaged or differs from Kafka",
            () => job?.DefectCount
        );
        Add(
            meter,
            "gitopskafka.backup.last_defect.timestamp",
            "s",
            "Unix time at which the latest defect was found, even if it is repaired. Absent if none is known",
            () => job?.LastDefectAt?.ToUnixTimeSeconds()
        );
        Add(
            meter,
            "gitopskafka.backup.checked.timestamp",
            "s",
            "Unix time at which the samples last covered the whole backup. Absent until then",
            () => job?.CheckedAt?.ToUnixTimeSeconds()
        );
    }

    private static void RegisterDrill(Meter meter, CoordinatorJob? job)
    {
        Add(
            meter,
            "gitopskafka.backup.drill.succeeded",
            unit: null,
            "1 if the last drill succeeded, otherwise 0. Absent before the first drill",
            () => job?.LastDrill is { } drill ? ToNumber(drill.Fault is null) : null
        );
        Add(meter, "gitopskafka.backup.drill.duration", "s", "Recovery time that the last drill measured", () =>
            job?.LastDrill?.Duration.TotalSeconds
        );
        Add(meter, "gitopskafka.backup.drill.timestamp", "s", "Unix time at which the last drill finished", () =>
            job?.LastDrill?.FinishedAt.ToUnixTimeSeconds()
        );
    }

    private static void RegisterRestore(Meter meter, RestoreJob? job)
    {
        meter.CreateObservableGauge(
            "gitopskafka.restore.records",
            () => MeasureRecords(job?.Report.Restore),
            "{record}",
            "Records that the restore has planned, and those that it has written"
        );
        Add(
            meter,
            "gitopskafka.restore.failing",
            unit: null,
            "1 if the restore has failed or is retrying after a fault, otherwise 0",
            () => job is null ? null : ToNumber(job.Report.Fault is not null)
        );
    }

    private static IEnumerable<Measurement<long>> MeasureRecords(RestoreReport? report)
    {
        if (report is null)
            yield break;
        yield return new(report.TotalRecords, new KeyValuePair<string, object?>("state", "planned"));
        yield return new(report.RestoredRecords, new KeyValuePair<string, object?>("state", "restored"));
    }

    private static double LastRecoverable(CaptureStatus status) =>
        status.Points?.Recent is [.., var last] ? last.Time.ToUnixTimeSeconds() : 0;

    private static double ToNumber(bool value) => value ? 1 : 0;

    /// <param name="read">Returns null while the gauge has no value.</param>
    private static void Add(Meter meter, string name, string? unit, string description, Func<double?> read) =>
        meter.CreateObservableGauge(name, () => Measure(read()), unit, description);

    private static IEnumerable<Measurement<double>> Measure(double? value) => value is null ? [] : [new(value.Value)];
}
