namespace GitOpsKafka.Core.Status;

/// <summary>
/// Determines the health of a resource whose parent (a KafkaCluster, SchemaRegistry or KafkaConnect) does not exist or
/// is being deleted. Pure.
/// </summary>
public static class MissingParent
{
    /// <summary>
    /// Returns the health of a resource that a worker has applied, if its parent is missing. Returns null if the parent
    /// exists, in which case the worker that applies a change reports the health.
    /// </summary>
    /// <exception cref="InvalidOperationException">KafkaClusters were not observed.</exception>
    public static Health? HealthOf(KubeObject live, ObservedState observed)
    {
        if (
            live.IsTerminating
            || live.Annotation(MetadataKeys.DesiredHash) is null
            || ResourceKinds.ParentOf(live) is not { } parent
        )
            return null;
        return observed.Find(parent) is null || TerminatingResources.IsBeingDeleted(parent, observed)
            ? Waiting(parent)
            : null;
    }

    /// <summary>Also returns null if the resource cannot be deserialized, because its previous status is then unknown.</summary>
    public static Health? HealthOfReadable(KubeObject live, ObservedState observed) =>
        HealthOf(live, observed) is { } health && ResourceKinds.Get(live.Key.Type.Kind).CanRead(live) ? health : null;

    /// <summary>
    /// Returns the health of a resource that waits for its parent. The resource needs no change, and continues when the
    /// parent exists.
    /// </summary>
    public static Health Waiting(ResourceKey parent) =>
        new Health.Retrying(
            ReconcileProgress.ClusterNotFound,
            $"waiting for {parent}, which does not exist or is being deleted"
        );
}
