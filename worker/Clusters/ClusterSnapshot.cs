using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>One observation of a cluster, with the change that was planned from it. Immutable.</summary>
/// <param name="Change">The remaining change; null if the live state matches the desired state.</param>
internal sealed record ClusterSnapshot(Change? Change, ClusterNodes Nodes, ObservedState Observed)
{
    /// <summary>Returns the single effect of the given type, or null if there is none.</summary>
    public T? FindEffect<T>()
        where T : Effect => Change?.Effects.OfType<T>().SingleOrDefault();
}
