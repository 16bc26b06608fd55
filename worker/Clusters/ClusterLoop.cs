using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>A loop over the KafkaClusters that match their schema and are not being deleted.</summary>
internal abstract class ClusterLoop : ControlLoop
{
    /// <summary>
    /// The objects that are generated for a cluster are all in its namespace. Only the validation of a cluster that was
    /// applied with kubectl reads the resources of other namespaces.
    /// </summary>
    public static bool CanAffect(ObjectKey changed, KubeObject cluster) =>
        changed.Namespace is ""
        || changed.Namespace == cluster.Key.Namespace
        || (ResourceKinds.Find(changed.Type.Kind) is not null && UnmanagedResources.IsUnmanaged(cluster));

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && ReadableClusters.Contains(live);

    public override bool DependsOn(KubeObject live, ObjectKey changed) => CanAffect(changed, live);
}
