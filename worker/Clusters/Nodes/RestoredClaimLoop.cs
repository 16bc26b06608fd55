using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Worker.Clusters.Healing;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>Labels the <see cref="RestoredClaims"/> of each cluster while its pods mount them.</summary>
internal sealed class RestoredClaimLoop(IKubernetesApi kubernetes, VolumeRetainer volumes) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("label the restored PVCs of", ResourceKinds.Clusters) { Watches = WatchCaches.IsWorkloadType };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (cluster, observed) = (item.Live, item.Observed);
        // The cache has only the PVCs with a cluster label.
        var mounts = (
            from statefulSet in observed.InNamespace(ResourceType.StatefulSets, cluster.Key.Namespace)
            where statefulSet.IsOwnedBy(cluster.Uid)
            from pod in StatefulSetMembers.PodsOf(statefulSet).Select(observed.Find).OfType<KubeObject>()
            where pod.At("spec", "nodeName") is not null
            from claim in StatefulSetMembers.ClaimsOf(pod)
            where observed.Find(claim) is null && StatefulSetMembers.AddedBy(statefulSet, live: null).Contains(claim)
            select (Pod: pod.Uid, Claim: claim)
        ).ToHashSet();
        var handled = item.State<HashSet<(string, ObjectKey)>>();
        handled.IntersectWith(mounts);
        if (handled.Count == mounts.Count)
            return LoopResult.Done;

        var claims = await volumes.ReadPvcsAsync([.. mounts.Select(mount => mount.Claim)], cancellationToken);
        foreach (var claim in claims.Where(RestoredClaims.NeedsLabel))
            await kubernetes.ApplyAsync(
                RestoredClaims.ToPatch(claim, cluster.Key.Name),
                ApplyOptions.WorkerPatch,
                cancellationToken
            );
        handled.UnionWith(mounts);
        return LoopResult.Done;
    }
}
