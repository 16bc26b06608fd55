using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>Moves pods between the control of their StatefulSet and that of their KafkaCluster. Thread-safe.</summary>
internal sealed class PodOwnerWriter(IKubernetesApi kubernetes)
{
    /// <summary>Detaches the pods of the StatefulSets that the writes are about to create.</summary>
    /// <returns>False if one of these pods still has another controller.</returns>
    public async Task<bool> TryDetachAsync(
        IEnumerable<Effect> writes,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var patches = writes
            .OfType<Effect.ApplyObject>()
            .Where(write => !write.Exists && write.Desired.Key.Type == ResourceType.StatefulSets)
            .SelectMany(creation => DetachedPods.PlanDetachment(creation.Desired, observed))
            .ToList();
        if (patches.Exists(patch => DetachedPods.ControllerOf(observed.Find(patch.Key)!) is not null))
            return false;
        await ApplyAsync(patches, cancellationToken);
        return true;
    }

    public async Task ApplyAsync(IEnumerable<KubeObject> patches, CancellationToken cancellationToken)
    {
        foreach (var patch in patches)
            await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
    }
}
