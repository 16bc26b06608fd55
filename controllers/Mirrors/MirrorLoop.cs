using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>
/// Runs <see cref="MirrorMonitor"/> for each KafkaMirror that this worker owns and that a change has applied. The
/// mirrors do not wait for each other, so an unreachable source delays only its own mirror.
/// </summary>
internal sealed class MirrorLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    MirrorMonitor monitor,
    MirrorProgressReader progress,
    MirrorGapTracker gaps,
    MirrorMetrics metrics,
    TimeProvider time
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var passes = new Dictionary<string, Task>(StringComparer.Ordinal);
        try
        {
            while (!cancellationToken.IsCancellationRequested)
            {
                // A pass handles the failures of servers. Any other exception is a bug, which restarts the loop.
                foreach (var (uid, pass) in passes.Where(entry => entry.Value.IsCompleted).ToList())
                {
                    passes.Remove(uid);
                    await pass;
                }

                var owned = caches.Of(MirrorKind.Instance.Type).Snapshot.Values.Where(IsMonitored).ToList();
                progress.Retain(owned.Select(live => live.Uid));
                gaps.Retain(owned.Select(live => live.Uid));
                metrics.Set(owned);
                foreach (var live in owned.Where(live => !passes.ContainsKey(live.Uid)))
                    passes[live.Uid] = monitor.ReconcileAsync(live, cancellationToken);
                await Task.Delay(Interval, time, cancellationToken);
            }
        }
        finally
        {
            await Task.WhenAll(passes.Values)
                .ConfigureAwait(
                    ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                );
        }
    }

    private bool IsMonitored(KubeObject live) =>
        !live.IsTerminating
        && live.Annotation(MetadataKeys.DesiredHash) is not null
        && assignment.Owns(ResourceKinds.ResourceOf(live.Key));
}
