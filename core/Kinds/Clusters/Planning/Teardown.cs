namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// The next step in the deletion of a cluster. Brokers terminate while the controllers still run, so that they can
/// perform a controlled shutdown. The other generated objects are deleted with the cluster through their owner
/// references. The step is computed from the observed state each time, so the worker can be killed at any point.
/// Immutable.
/// </summary>
/// <param name="Deleted">How many of the <paramref name="Total"/> nodes or PVCs are deleted.</param>
/// <param name="ToDelete">The objects to delete now.</param>
/// <param name="Remaining">The kind and name of each object that still exists, sorted.</param>
public sealed record Teardown(
    TeardownStage Stage,
    int Deleted,
    int Total,
    ImmutableArray<KubeObject> ToDelete,
    ImmutableArray<string> Remaining
)
{
    /// <summary>The maximum number of objects to list by name. The rest are counted.</summary>
    private const int MaxNames = 5;

    /// <summary>
    /// The finalizer that <c>kubectl delete --cascade=orphan</c> adds. It makes the garbage collector remove the owner
    /// references from the dependents.
    /// </summary>
    private const string OrphanFinalizer = "orphan";

    /// <summary>A one-line description of the step.</summary>
    public string Description =>
        Stage switch
        {
            TeardownStage.Held =>
                "spec.deletionProtection is true, so the cluster keeps running; to allow the deletion, run: "
                    + "kubectl patch --type=merge -p '{\"spec\":{\"deletionProtection\":false}}'",
            TeardownStage.Leaving =>
                "waiting for the garbage collector to orphan the objects of the cluster, as requested",
            TeardownStage.Done => "only retained objects remain",
            _ => $"{StageName}: {Deleted} of {Total} deleted; waiting for {Print.List(Remaining, MaxNames)}",
        };

    private string StageName =>
        Stage switch
        {
            TeardownStage.Brokers => "brokers",
            TeardownStage.Controllers => "controllers",
            TeardownStage.Ensemble => "ZooKeeper servers",
            _ => "PVCs",
        };

    /// <summary>Returns the next step.</summary>
    /// <param name="live">The live KafkaCluster, which is being deleted.</param>
    public static Teardown Of(KubeObject live, ObservedState observed)
    {
        if (DeletionProtection.IsEnabled(live) && HasRemainingObjects(live, observed))
            return new Teardown(TeardownStage.Held, 0, 0, [], []);
        if (live.HasFinalizer(OrphanFinalizer))
            return new Teardown(TeardownStage.Leaving, 0, 0, [], []);
        var parts = new TeardownObjects(live, observed);
        return parts.PlanNodeDeletion(TeardownStage.Brokers, label => label is "broker" or "combined")
            ?? parts.PlanNodeDeletion(
                parts.Identity.UsesZooKeeper ? TeardownStage.Ensemble : TeardownStage.Controllers,
                label => label is not ("broker" or "combined")
            )
            ?? parts.PlanPvcDeletion()
            ?? new Teardown(TeardownStage.Done, 0, 0, [], []);
    }

    /// <summary>
    /// Returns whether the cluster still has nodes or PVCs. If the namespace is being deleted, Kubernetes deletes them
    /// too, and then there is nothing left to protect.
    /// </summary>
    private static bool HasRemainingObjects(KubeObject live, ObservedState observed) =>
        new[] { ResourceType.StatefulSets, ResourceType.Pods, ResourceType.PersistentVolumeClaims }
            .SelectMany(type => observed.InNamespace(type, live.Key.Namespace))
            .Any(candidate => candidate.Label(MetadataKeys.Cluster) == live.Key.Name);
}
