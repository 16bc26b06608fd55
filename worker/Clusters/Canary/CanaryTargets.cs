using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>Reads the latest state of a cluster, which can change while the canary waits for Kafka.</summary>
internal sealed class CanaryTargets(WatchCaches caches, WorkerAssignment assignment)
{
    public static bool IsEnabled(KubeObject live) => MonitoredClusters.TryRead(live)?.Canary() is not null;

    /// <returns>Null if the cluster was since deleted or reassigned, or its canary was enabled or disabled.</returns>
    public CanaryTarget? Find(KubeObject cluster)
    {
        var observed = new ObservedState(caches.Observe());
        return
            observed.Find(cluster.Key) is { IsTerminating: false } current
            && current.Uid == cluster.Uid
            && IsEnabled(current) == IsEnabled(cluster)
            && assignment.Owns(ResourceKinds.ResourceOf(cluster.Key))
            ? MonitoredClusters.TryRead(current)?.ToCanaryTarget(current, observed)
            : null;
    }
}
