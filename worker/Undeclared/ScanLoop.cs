using GitOpsKafka.Worker.ExternalClusters;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>
/// Scans each external server that this worker owns at the scan interval. The first scan starts as soon as the server
/// is Ready, because it takes the baseline and earlier changes are never reported.
/// </summary>
internal abstract class ScanLoop(
    ResourceType type,
    UndeclaredChangeScanner scanner,
    IOptions<WorkerOptions> options,
    TimeProvider time
) : ControlLoop
{
    public override LoopSettings Settings { get; } = new("scan", type);

    protected abstract InventoryReader Reader { get; }

    public override bool Selects(KubeObject live, ObservedState observed) => ServerCheckLoop.CanCheck(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, last) = (item.Live, item.State<LastScan>());
        if (!live.IsStatusCurrent || !ExternalReasons.IsUsable(live))
            return LoopResult.Done;
        if (last.Generation != live.Generation || time.GetElapsedTime(last.StartedAt) >= options.Value.ScanInterval)
        {
            (last.Generation, last.StartedAt) = (live.Generation, time.GetTimestamp());
            if (await scanner.ScanAsync(live, Reader, last.CompleteScanStartedAt, cancellationToken))
                last.CompleteScanStartedAt = last.StartedAt;
        }

        return LoopResult.After(options.Value.ScanInterval - time.GetElapsedTime(last.StartedAt));
    }

    private sealed class LastScan
    {
        public long? Generation { get; set; }

        public long StartedAt { get; set; }

        public long CompleteScanStartedAt { get; set; } = long.MinValue;
    }
}
