using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Clusters.Teardowns;

/// <summary>
/// Tears down terminating clusters, regardless of who deleted them. It takes the next step after each watch event. Its
/// only in-memory state is what it has already reported.
/// </summary>
internal sealed class TeardownLoop(
    IKubernetesApi kubernetes,
    ClusterReader observer,
    TeardownReporter reporter,
    ClusterLossGuard losses
) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("tear down", ResourceKinds.Clusters) { Watches = WatchCaches.IsWorkloadType };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.IsTerminating && TeardownFinalizer.IsSetOn(live) && ReadableClusters.Contains(live);

    /// <summary>
    /// Takes the next step. The caches of different kinds are not synchronized: a StatefulSet may disappear before its
    /// last pod appears. An irreversible step is therefore verified against the API server first.
    /// </summary>
    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (cluster, observed) = (item.Live, item.Observed);
        using var writes = WriteScope.Begin(item.Resource);
        var teardown = Teardown.Of(cluster, observed);
        var isIrreversible = teardown.Stage == TeardownStage.Done || !teardown.ToDelete.IsEmpty;
        if (
            isIrreversible
            && Teardown.Of(cluster, await observer.ObserveClusterAsync(cluster.Key, cancellationToken)).Stage
                != teardown.Stage
        )
            return LoopResult.Retry;
        await reporter.ReportAsync(cluster, observed, teardown, cancellationToken);
        foreach (var target in teardown.ToDelete)
        {
            if (target.Key.Type == ResourceType.Pods)
                await PodGate.RemoveAsync(kubernetes, cluster, target, observed, cancellationToken);
            else
                await kubernetes.DeleteAsync(target.Key, target.Uid, cancellationToken);
        }

        if (teardown.Stage == TeardownStage.Done)
        {
            await losses.MarkVolumesAsync(cluster, cancellationToken);
            // Nodes that were orphaned keep running, and still need their certificates.
            if (!HasPods(cluster, observed))
                await new SecretRetainer(kubernetes, ReadableClusters.Read(cluster), cluster.Uid).ReleaseAsync(
                    ClusterKind.Instance.Deletion.RetainsAccess(cluster),
                    cancellationToken
                );
            await kubernetes.RemoveFinalizerAsync(cluster, MetadataKeys.TeardownFinalizer, cancellationToken);
            reporter.Remove(cluster);
        }

        return LoopResult.Done;
    }

    private static bool HasPods(KubeObject cluster, ObservedState observed) =>
        observed
            .InNamespace(ResourceType.Pods, cluster.Key.Namespace)
            .Any(pod => pod.Label(MetadataKeys.Cluster) == cluster.Key.Name);
}
