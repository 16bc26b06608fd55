using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>
/// Reconciles every KafkaCluster that can be parsed. It runs after each watch event of a workload, and again shortly
/// after a failure.
/// </summary>
internal abstract class ClusterLoop(WatchCaches caches, TimeProvider time) : ILoop
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            var observedVersion = caches.WorkloadVersion;
            if (await ReconcileAsync(cancellationToken))
                await caches.WaitForWorkloadChangeAsync(observedVersion, cancellationToken);
            else
                await Task.Delay(RetryDelay, time, cancellationToken);
        }
    }

    /// <summary>
    /// Selects the clusters to reconcile. By default, these are all clusters that are not terminating.
    /// </summary>
    protected virtual bool ShouldReconcile(KubeObject cluster) => !cluster.IsTerminating;

    /// <returns>False if the cluster must be retried.</returns>
    protected abstract Task<bool> ReconcileAsync(
        KubeObject cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    );

    private async Task<bool> ReconcileAsync(CancellationToken cancellationToken)
    {
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        var isDone = true;
        await Loops.ForEachAsync(
            ReadableClusters.Of(observed).Where(ShouldReconcile),
            async cluster => isDone &= await ReconcileAsync(cluster, observed, cancellationToken),
            cancellationToken
        );
        return isDone;
    }
}
