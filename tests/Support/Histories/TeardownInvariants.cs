using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Checks the teardown of a deleted cluster. In these histories all volumes must be retained, and controllers must
/// outlive brokers.
/// </summary>
internal sealed class TeardownInvariants(SimulatedKubernetes api, HistoryRecorder recorder)
{
    /// <summary>
    /// Returns whether the object was generated for a cluster that is being deleted. Deleting such an object needs no
    /// requested change.
    /// </summary>
    public bool BelongsToTerminatingCluster(ObjectKey key) =>
        ResourceKinds.Find(key.Type.Kind) is null
        && api.Store.Find(ResourceKinds.ObjectOf(ObjectOwner.Of(key)))?.Object is { IsTerminating: true };

    public void CheckDelete(string process, ObjectKey key)
    {
        if (process != "worker" || (key.Type != ResourceType.StatefulSets && key.Type != ResourceType.Pods))
            recorder.RecordViolation($"{key} was torn down by {process}");
        if (
            key.Name.Contains("-controllers", StringComparison.Ordinal)
            && PodsOf(ObjectOwner.Of(key).Name, role => role == "broker").FirstOrDefault() is { } broker
            && !recorder.WasRecentlyDisrupted
        )
            recorder.RecordViolation($"{key} was torn down before {broker}");
    }

    /// <summary>
    /// Checks the last step of the teardown, the removal of the finalizer. No pod of the cluster may exist any longer.
    /// </summary>
    public void CheckFinalizerRemoval(string process, KubeObject cluster)
    {
        // The cluster was already deleted, and the worker has not observed that yet. The API server rejects the
        // request, and any pods belong to the new cluster with the same name.
        if (api.Store.Find(cluster.Key)?.Object.Uid != cluster.Uid)
            return;
        recorder.Increment("clusters torn down");
        if (process != "worker" || !cluster.IsTerminating)
            recorder.RecordViolation($"the finalizer of {cluster} was removed by {process}");
        if (PodsOf(cluster.Key.Name, _ => true).FirstOrDefault() is { } pod && !recorder.WasRecentlyDisrupted)
            recorder.RecordViolation($"the finalizer of {cluster} was removed while {pod} still existed");
    }

    private IEnumerable<KubeObject> PodsOf(string cluster, Func<string?, bool> matchesRole) =>
        api
            .Store.List(ResourceType.Pods, null)
            .Items.Where(pod =>
                pod.Label(MetadataKeys.Cluster) == cluster && matchesRole(pod.Label(MetadataKeys.Role))
            );
}
