using System.Diagnostics.Metrics;
using GitOpsKafka.Backup.Capture.Monitoring;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>The gauges of a job. Only pod 0 has values, and only for the gauges of its kind of job.</summary>
internal static class JobGauges
{
    /// <param name="job">Null for a shard other than 0.</param>
    public static void Register(IMeterFactory meters, IJob? job)
    {
        var meter = meters.Create(CaptureMetrics.MeterName);
        var (backup, restore) = (job as CoordinatorJob, job as RestoreJob);
        Add(
            "gitopskafka.backup.last_recoverable.timestamp",
            "s",
            "Unix time of the last recovery point, or 0 if there is none or the store has not been read",
            () => backup is null ? null : LastRecoverable(backup.Status)
        );
        Add("gitopskafka.backup.interval", "s", "Time between checkpoints", () => backup?.Interval.TotalSeconds);
        Add(
            "gitopskafka.backup.lag.records",
            "{record}",
            "Offsets that were in Kafka but not in the backup at the last check",
            () => backup?.Status.LagRecords
        );
        Add(
            "gitopskafka.backup.gaps",
            "{gap}",
            "Offset ranges that Kafka deleted before they were copied, within the retention period",
            () => backup is null ? null : backup.Status.Last?.Gaps.Count ?? 0
        );
        Add(
            "gitopskafka.backup.stalled.partitions",
            "{partition}",
            "Partitions that an open transaction has blocked for 5 minutes",
            () => backup?.Status.StalledPartitions
        );
        Add(
            "gitopskafka.backup.unavailable.partitions",
            "{partition}",
            "Partitions that could not be read for the last checkpoint",
            () => backup?.Status.UnavailablePartitions
        );
        Add("gitopskafka.backup.failing", unit: null, "1 if the last round failed, otherwise 0", () =>
            backup is null ? null : ToNumber((backup.Status.Fault ?? backup.Status.Omission) is not null)
        );
        Add(
            "gitopskafka.backup.defects",
            "{defect}",
            "Offset ranges in which the newest recovery point is damaged or differs from Kafka",
            () => backup?.DefectCount
        );
        Add(
            "gitopskafka.backup.last_defect.timestamp",
            "s",
            "Unix time at which the latest defect was found, even if it is repaired. Absent if none is known",
            () => backup?.LastDefectAt?.ToUnixTimeSeconds()
        );
        Add(
            "gitopskafka.backup.checked.timestamp",
            "s",
            "Unix time at which the samples last covered the whole backup. Absent until then",
            () => backup?.CheckedAt?.ToUnixTimeSeconds()
        );
        Add(
            "gitopskafka.backup.drill.succeeded",
            unit: null,
            "1 if the last drill succeeded, otherwise 0. Absent before the first drill",
            () => backup?.LastDrill is { } drill ? ToNumber(drill.Fault is null) : null
        );
        Add("gitopskafka.backup.drill.duration", "s", "Recovery time that the last drill measured", () =>
            backup?.LastDrill?.Duration.TotalSeconds
        );
        Add("gitopskafka.backup.drill.timestamp", "s", "Unix time at which the last drill finished", () =>
            backup?.LastDrill?.FinishedAt.ToUnixTimeSeconds()
        );
        meter.CreateObservableGauge(
            "gitopskafka.restore.records",
            () => MeasureRecords(restore?.Report.Restore),
            "{record}",
            "Records that the restore has planned, and those that it has written"
        );
        Add(
            "gitopskafka.restore.failing",
            unit: null,
            "1 if the restore has failed or is retrying after a fault, otherwise 0",
            () => restore is null ? null : ToNumber(restore.Report.Fault is not null)
        );

        // The function returns null while the gauge has no value.
        void Add(string name, string? unit, string description, Func<double?> read) =>
            meter.CreateObservableGauge(name, () => Measure(read()), unit, description);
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

    private static IEnumerable<Measurement<double>> Measure(double? value) => value is null ? [] : [new(value.Value)];
}
