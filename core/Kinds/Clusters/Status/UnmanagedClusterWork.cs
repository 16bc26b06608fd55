using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Core.Kinds.Clusters.Status;

/// <summary>
/// Determines the pending work for a cluster that is not managed by Git, while no worker is applying a change. Users
/// write its spec directly, so the spec may be waiting for adoption or may be blocked. Pure.
/// </summary>
public static class UnmanagedClusterWork
{
    /// <summary>Returns the pending work, or null if there is none or the cluster is managed by Git.</summary>
    public static Work? Of(KubeObject live, ObservedState observed)
    {
        if (!UnmanagedResources.IsUnmanaged(live) || UnmanagedResources.IsAdopted(live))
            return null;
        return CheckAdoption(live, observed) is { } blocked ? new Work(blocked.Explanation, blocked)
            // Only the reconciler observes the other clusters. Until then, the nodes keep running the last adopted
            // spec.
            : ReportedBlock.Of(live)?.Reason.Code == UpgradeWaves.UpgradeWaits ? null
            : new Work("waiting for the reconciler to process the spec");
    }

    /// <summary>
    /// Returns why a live cluster cannot be adopted, or null if it can. Topics in Kafka count only as far as they were
    /// observed.
    /// </summary>
    private static BlockReason? CheckAdoption(KubeObject live, ObservedState observed)
    {
        if (UnmanagedResources.DesiredOf(live)?.Value is not KafkaCluster cluster)
            return null;
        var previous = UnmanagedResources.LastApplied(live) is { } lastApplied
            ? ResourceJson.Read<KafkaCluster>(lastApplied.Json)
            : null;
        return UnmanagedPlanning.CheckRules(cluster, observed)
            ?? ClusterGuards.Check(cluster, ClusterObjects.Of(cluster, live.Uid, observed), observed, previous);
    }
}
