using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>
/// Finds the processes of an installation that have stopped. A stopped process cannot change its conditions to Unknown,
/// so the reader checks the Leases that the process renews, or the one of <c>gitopskafka run</c>. Another Lease
/// shows a worker whose spool is full. Pure.
/// </summary>
public static class ProcessFindings
{
    public const string ReconcilerNotRunning = nameof(ReconcilerNotRunning);
    public const string WorkerNotRunning = nameof(WorkerNotRunning);

    internal const string ReconcilerLease = "gitopskafka-reconciler";
    internal const string WorkerLease = "gitopskafka-worker";

    /// <summary>Allows for a restart, and for a clock that differs from that of the nodes.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromMinutes(1);

    public static bool IsAboutProcess(StatusFinding finding) =>
        finding.Reason is ReconcilerNotRunning or WorkerNotRunning;

    internal static IEnumerable<StatusFinding> Of(IReadOnlyCollection<KubeObject> leases, DateTimeOffset now)
    {
        var signs =
            from lease in leases
            from process in new[] { ReconcilerLease, WorkerLease }
            where (lease.Key.Name == process || lease.Key.Name == Lease.RunName) && RenewedAt(lease) is not null
            select new Sign(lease.Key.Namespace, process, lease.Key.Name, RenewedAt(lease), DurationOf(lease));
        // An installation can leave its Leases to `run`, and `run` can leave its Lease to an installation.
        return signs
            .GroupBy(sign => (sign.Namespace, sign.Process))
            .Select(process => process.MaxBy(sign => sign.At)!)
            .Where(sign => now - sign.At > MaxSilence && now - sign.At > sign.Duration)
            .OrderBy(sign => sign.Namespace, StringComparer.Ordinal)
            .ThenBy(sign => sign.Process, StringComparer.Ordinal)
            .Select(Describe)
            .Concat(
                leases
                    .Where(lease => lease.Key.Name == Lease.FullSpoolName && now - RenewedAt(lease) <= MaxSilence)
                    .Select(DescribeFullSpool)
            );
    }

    /// <summary>Describes resources from Git for which neither a source nor a Lease exists.</summary>
    internal static StatusFinding DescribeAbsence(ResourceKey source) =>
        new(
            source,
            StatusLevel.Warning,
            ReconcilerNotRunning,
            "this source has applied resources, but no reconciler reports a source, so every status may be outdated"
        )
        {
            Remedy = "Start 'gitopskafka run', or install GitOpsKafka.",
        };

    private static StatusFinding Describe(Sign sign)
    {
        var (reason, message) =
            sign.Process == ReconcilerLease
                ? (
                    ReconcilerNotRunning,
                    "no reconciler is running, so commits, drift and missing resources are not detected"
                )
                : (WorkerNotRunning, "no worker is running, so no change is applied and every status may be outdated");
        return new StatusFinding(
            ResourceKey.Of(LiveResources.SourceKind, sign.Namespace, "*"),
            StatusLevel.Error,
            reason,
            message
        )
        {
            Since = sign.At,
            Remedy =
                $"Run 'gitopskafka check -n {sign.Namespace}', or start 'gitopskafka run' again. "
                + $"If you have uninstalled it, run 'kubectl -n {sign.Namespace} delete lease {sign.LeaseName}' "
                + "(see 'gitopskafka docs troubleshooting.md#the-reconciler-or-the-worker-is-not-running').",
        };
    }

    private static StatusFinding DescribeFullSpool(KubeObject lease) =>
        new(
            ResourceKey.Of(LiveResources.SourceKind, lease.Key.Namespace, "*"),
            StatusLevel.Error,
            PassFailures.SpoolFull,
            $"the spool of worker {new Lease(lease).Holder} is full, so it applies no change"
        )
        {
            Remedy = "Restore the event topic (see 'gitopskafka docs troubleshooting.md#events-stay-in-the-spool').",
        };

    private static DateTimeOffset? RenewedAt(KubeObject lease) =>
        TimeText.TryParse(lease.At("spec", "renewTime")?.GetString());

    private static TimeSpan DurationOf(KubeObject lease) =>
        lease.At("spec", "leaseDurationSeconds") is { ValueKind: JsonValueKind.Number } seconds
            ? TimeSpan.FromSeconds(seconds.GetInt32())
            : TimeSpan.Zero;

    /// <summary>The last sign of life of a process, which is identified by the name of its own Lease.</summary>
    private sealed record Sign(
        string Namespace,
        string Process,
        string LeaseName,
        DateTimeOffset? At,
        TimeSpan Duration
    );
}
