using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>
/// Records the <see cref="HostAddresses"/> in the status, once for each pod. A new broker waits for them, so the loop
/// runs on every worker, like <see cref="NodeFactsLoop"/>.
/// </summary>
internal sealed class HostAddressLoop(ClusterReader reader, IKubernetesApi kubernetes, StatusWriter status)
    : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("find the addresses of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Watches = WatchCaches.IsWorkloadType,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        base.Selects(live, observed)
        && (
            HostAddresses.AreNeededBy(ReadableClusters.Read(live)) || live.Status.Field(HostAddresses.Field) is not null
        );

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        if (IsCurrent(ReadableClusters.Read(item.Live), item.Observed))
            return LoopResult.Done;

        // A worker with an outdated cache would remove the entry that another one has written for a new pod.
        var observed = await reader.ObserveClusterAsync(item.Live.Key, cancellationToken);
        if (observed.Find(item.Live.Key) is not { } live || !Selects(live, observed))
            return LoopResult.Done;
        var cluster = ReadableClusters.Read(live);
        var entries = new List<HostAddresses>();
        foreach (var pod in HostAddresses.PodsOf(cluster, observed))
            entries.Add(HostAddresses.Find(cluster, pod.Uid, observed) ?? await ReadAsync(pod, cancellationToken));
        await status.WriteRecordAsync(live, HostAddresses.Field, _ => entries, cancellationToken);
        return LoopResult.Done;
    }

    private static bool IsCurrent(KafkaCluster cluster, ObservedState observed) =>
        HostAddresses
            .PodsOf(cluster, observed)
            .Select(pod => pod.Uid)
            .SequenceEqual((cluster.Status?.HostAddresses ?? []).Select(entry => entry.PodUid), StringComparer.Ordinal);

    private async Task<HostAddresses> ReadAsync(PodView pod, CancellationToken cancellationToken) =>
        HostAddresses.Of(
            pod.Uid,
            await kubernetes.GetAsync(new ObjectKey(ResourceType.Nodes, "", pod.NodeName!), cancellationToken)
        );
}
