using System.Net;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>Keeps the PersistentVolumes of a node that is about to lose its PVCs. Thread-safe.</summary>
internal sealed class VolumeRetainer(IKubernetesApi kubernetes, FailureObserver observer)
{
    /// <returns>What the deletion of the pod must wait for, or null.</returns>
    public async Task<string?> PrepareAsync(ClusterRun run, NodeObjects node, CancellationToken cancellationToken) =>
        await observer.FindMachineObstacleAsync(node, cancellationToken)
        ?? await RetainVolumesAsync(run, node, cancellationToken);

    /// <summary>Prepares those of the named pods that hold a deleted PVC.</summary>
    /// <returns>Null if all of the pods may be deleted.</returns>
    public async Task<string?> PrepareRestartsAsync(
        ClusterRun run,
        IReadOnlyCollection<string> pods,
        CancellationToken cancellationToken
    )
    {
        if (run.Live is not { } live || !ReadableClusters.Contains(live))
            return null;
        var nodes = NodeObjects.Of(ReadableClusters.Read(live), run.Observed);
        foreach (var node in nodes.Where(node => pods.Contains(node.Name)))
        {
            if (await FindUnobservedLossAsync(run, node.Name, cancellationToken) is { } unlabeled)
                return unlabeled;
            if (node.HoldsDeletedPvc && await PrepareAsync(run, node, cancellationToken) is { } obstacle)
                return $"{obstacle}, before {node.Name} restarts and loses its deleted PVC";
        }
        return null;
    }

    /// <summary>
    /// Finds a deleted PVC among the <see cref="RestoredClaims"/> of a pod. The safety checks observe only the PVCs
    /// with the cluster label, so they assume that the node returns with that volume.
    /// </summary>
    /// <returns>What the deletion of the pod must wait for, or null.</returns>
    private async Task<string?> FindUnobservedLossAsync(
        ClusterRun run,
        string podName,
        CancellationToken cancellationToken
    )
    {
        var cluster = run.Desired.Key;
        var pod = run.Observed.Find(new ObjectKey(ResourceType.Pods, cluster.Namespace, podName));
        if (pod is not { IsTerminating: false } || pod.At("spec", "nodeName") is null)
            return null;
        var claims = StatefulSetMembers
            .ClaimsOf(pod)
            .Where(key => key.Name.EndsWith($"-{podName}", StringComparison.Ordinal) && run.Observed.Find(key) is null);
        var deleted = (await ReadPvcsAsync([.. claims], cancellationToken)).Find(pvc => pvc.IsTerminating);
        return deleted is null
            ? null
            : $"the deleted PVC {deleted.Key.Name} to have the label {MetadataKeys.Cluster}={cluster.Name}, "
                + $"so that the worker can check whether {podName} may lose it";
    }

    /// <summary>Returns those PVCs of one namespace that exist. The worker may list PVCs, but not get them.</summary>
    public async Task<List<KubeObject>> ReadPvcsAsync(List<ObjectKey> keys, CancellationToken cancellationToken)
    {
        if (keys is not [var first, ..])
            return [];
        var all = await kubernetes.ListAsync(first.Type, first.Namespace, null, cancellationToken);
        return [.. all.Items.IntersectBy(keys, pvc => pvc.Key)];
    }

    /// <returns>What the deletion must wait for, or null.</returns>
    private async Task<string?> RetainVolumesAsync(
        ClusterRun run,
        NodeObjects node,
        CancellationToken cancellationToken
    )
    {
        const string Policy = "persistentVolumeReclaimPolicy";
        try
        {
            foreach (var pvc in node.Pvcs)
            {
                if (
                    await observer.FindVolumeAsync(pvc, cancellationToken) is not { } volume
                    || volume.At("spec")?.Text(Policy) == "Retain"
                )
                    continue;
                var patch = volume.ToApplyPatch("spec", new JsonObject { [Policy] = "Retain" });
                await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
                run.CompletedSteps.Add($"retain PersistentVolume {volume.Key.Name} of PVC {pvc.Key.Name}");
            }
            return null;
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            return "its PersistentVolumes to have the reclaim policy Retain, which the worker's role cannot set or read";
        }
    }
}
