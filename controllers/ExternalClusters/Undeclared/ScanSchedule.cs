using System.Collections.Concurrent;
using GitOpsKafka.Platform.Objects;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.ExternalClusters.Undeclared;

/// <summary>
/// Scans each external server that this worker owns at the scan interval. The first scan starts as soon as the server
/// is Ready, because it takes the baseline and earlier changes are never reported. Thread-safe.
/// </summary>
internal sealed class ScanSchedule(
    ConnectionChecks checks,
    UndeclaredChangeScanner scanner,
    IOptions<WorkerOptions> options,
    TimeProvider time
)
{
    private readonly ConcurrentDictionary<ObjectKey, LastScan> _lastScans = new();

    /// <summary>Scans the resources of one kind until it is canceled.</summary>
    public Task RunAsync(ResourceType type, InventoryReader read, CancellationToken cancellationToken) =>
        checks.RunAsync(type, TimeSpan.Zero, live => ScanIfDueAsync(live, read, cancellationToken), cancellationToken);

    private async Task ScanIfDueAsync(KubeObject live, InventoryReader read, CancellationToken cancellationToken)
    {
        if (!ConnectionChecks.IsReported(live) || !live.IsConditionTrue("Ready"))
            return;

        var last = _lastScans.GetValueOrDefault(live.Key);
        var version = $"{live.Uid}/{live.Generation}";
        if (last?.Version == version && time.GetElapsedTime(last.StartedAt) < options.Value.ScanInterval)
            return;

        var scan = new LastScan(version, time.GetTimestamp(), last?.CompleteScanStartedAt ?? long.MinValue);
        _lastScans[live.Key] = scan;
        if (await scanner.ScanAsync(live, read, scan.CompleteScanStartedAt, cancellationToken))
            _lastScans[live.Key] = scan with { CompleteScanStartedAt = scan.StartedAt };
    }

    private sealed record LastScan(string Version, long StartedAt, long CompleteScanStartedAt);
}
