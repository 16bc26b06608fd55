using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>
/// Performs the <see cref="PodSupervision"/> of each cluster. Like the StatefulSet controller, it depends on no change,
/// suspension or event topic, and so it runs on every worker.
/// </summary>
internal sealed class PodSupervisionLoop(
    IKubernetesApi kubernetes,
    ClusterReader reader,
    PodOwnerWriter owners,
    KubernetesEventRecorder events
) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("supervise the pods of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Watches = WatchCaches.IsWorkloadType,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        if (!PodSupervision.Of(item.Live, item.Observed).Any())
            return LoopResult.Done;

        // An outdated StatefulSet in the cache could lack a volume or a broker.
        var observed = await reader.ObserveClusterAsync(item.Live.Key, cancellationToken);
        if (observed.Find(item.Live.Key) is not { IsTerminating: false } live)
            return LoopResult.Done;
        var areCreated = true;
        foreach (var work in PodSupervision.Of(live, observed))
        {
            await owners.ApplyAsync(work.Returning, cancellationToken);
            foreach (var pod in work.Surplus)
                await PodGate.RemoveAsync(kubernetes, live, pod, observed, cancellationToken);
            foreach (var missing in work.Missing)
                areCreated &= await TryCreateAsync(live, missing, cancellationToken);
        }
        return areCreated ? LoopResult.Done : LoopResult.Retry;
    }

    private async Task<bool> TryCreateAsync(KubeObject cluster, KubeObject missing, CancellationToken cancellationToken)
    {
        try
        {
            await kubernetes.CreateAsync(missing, cancellationToken);
            return true;
        }
        catch (KubernetesApiException conflict) when (conflict.IsConflict)
        {
            // Another worker or the StatefulSet controller was faster.
            return true;
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            var message = $"{missing.Key} cannot be created: {rejection.Message}";
            await events.RecordAsync(cluster, "FailedCreate", message, isWarning: true, cancellationToken);
            return false;
        }
    }
}
