using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Nodes;

/// <summary>
/// Creates and deletes the pods of StatefulSets as the Kubernetes controller does with the policy <c>Parallel</c> and
/// without a partition, which is how GitOpsKafka renders them. Source:
/// https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/statefulset/stateful_set_control.go.
/// </summary>
internal sealed class StatefulSetController(SimulatedKubernetes api)
{
    private static readonly WriteRequest ControllerRequest = new(
        "kube-controller-manager",
        "",
        SimulatedUser.Controllers
    );

    private readonly Dictionary<(string Uid, long Generation), string> _revisions = [];

    /// <summary>Whether any unready pod stops a rolling update, as in Kubernetes 1.35.0 to 1.35.3.</summary>
    public bool WaitsForUnreadyPods { get; set; }

    public void Reconcile()
    {
        foreach (
            var statefulSet in api
                .Store.List(ResourceType.StatefulSets, null)
                .Items.Where(statefulSet => !statefulSet.IsTerminating)
        )
        {
            var revision = RevisionOf(statefulSet);
            AdoptOrphans(statefulSet);
            if (TryScale(statefulSet, revision))
                RollingUpdate(statefulSet, revision);
            ReportStatus(statefulSet, revision);
        }
    }

    private string RevisionOf(KubeObject statefulSet)
    {
        if (_revisions.Count > 1000)
            _revisions.Clear();
        if (!_revisions.TryGetValue((statefulSet.Uid, statefulSet.Generation), out var revision))
            _revisions[(statefulSet.Uid, statefulSet.Generation)] = revision =
                $"{statefulSet.Key.Name}-{CanonicalJson.Hash(statefulSet.At("spec", "template")!.Value)[..10]}";
        return revision;
    }

    /// <summary>Adopts the orphaned pods that an earlier StatefulSet with the same name left behind.</summary>
    private void AdoptOrphans(KubeObject statefulSet)
    {
        foreach (
            var pod in api
                .Store.List(ResourceType.Pods, statefulSet.Key.Namespace)
                .Items.Where(pod => Pods.IsAdoptable(pod, statefulSet))
        )
            api.Verbs.UpdateAsController(pod.Key, ControllerRequest.Manager, "", json =>
                (json.GetOrAddObject("metadata")["ownerReferences"] ??= new JsonArray())
                    .AsArray()
                    .Add(Pods.OwnerReference(statefulSet))
            );
    }

    /// <returns>False if a pod lacks a volume, which no update can add.</returns>
    private bool TryScale(KubeObject statefulSet, string revision)
    {
        var replicas = Replicas(statefulSet);
        var pods = PodsOf(statefulSet);
        for (var ordinal = 0; ordinal < replicas; ordinal++)
        {
            if (!pods.TryGetValue(ordinal, out var pod))
                CreatePod(statefulSet, ordinal, revision);
            else if (!Pods.HasAllVolumes(pod, statefulSet))
            {
                CreatePvcs(statefulSet, ordinal);
                return false;
            }
        }

        foreach (var (_, pod) in pods.Where(pod => pod.Key >= replicas).OrderByDescending(pod => pod.Key))
            DeletePod(pod);
        return true;
    }

    /// <summary>
    /// With RollingUpdate, deletes the outdated pod with the highest ordinal, provided that all pods above it are
    /// Ready. With OnDelete, does nothing.
    /// </summary>
    private void RollingUpdate(KubeObject statefulSet, string revision)
    {
        if (statefulSet.At("spec", "updateStrategy", "type")?.GetString() != "RollingUpdate")
            return;
        if (WaitsForUnreadyPods && !PodsOf(statefulSet).Values.All(Pods.IsReady))
            return;
        var replicas = Replicas(statefulSet);
        foreach (var (_, pod) in PodsOf(statefulSet).Where(pod => pod.Key < replicas).OrderByDescending(pod => pod.Key))
        {
            if (pod.Label(Pods.RevisionLabel) != revision)
                DeletePod(pod);
            if (pod.Label(Pods.RevisionLabel) != revision || !Pods.IsReady(pod))
                return;
        }
    }

    private void CreatePod(KubeObject statefulSet, int ordinal, string revision)
    {
        if (
            api.Store.Find(new ObjectKey(ResourceType.Namespaces, "", statefulSet.Key.Namespace)) is
            { Object.IsTerminating: true }
        )
            return;
        CreatePvcs(statefulSet, ordinal);
        try
        {
            api.Verbs.Create(
                Pods.Create(statefulSet, ordinal, revision),
                SimulatedUser.Controllers,
                ControllerRequest.Manager
            );
        }
        catch (KubernetesApiException conflict) when (conflict.Reason == "AlreadyExists")
        {
            // A pod with this name has another owner, such as a StatefulSet that was just deleted and recreated. The
            // creation is retried after that pod is removed.
        }
    }

    private void CreatePvcs(KubeObject statefulSet, int ordinal)
    {
        foreach (var pvc in Pods.CreatePvcs(statefulSet, ordinal).Where(pvc => api.Store.Find(pvc.Key) is null))
            api.Verbs.Create(pvc, SimulatedUser.Controllers, ControllerRequest.Manager);
    }

    private void DeletePod(KubeObject pod)
    {
        if (!pod.IsTerminating)
            api.Writer.Delete(pod.Key, pod.Uid, ControllerRequest);
    }

    private void ReportStatus(KubeObject statefulSet, string revision)
    {
        var pods = PodsOf(statefulSet).Values.ToArray();
        var current = statefulSet.Status.CurrentRevision ?? revision;
        var ready = pods.Count(Pods.IsReady);
        var updated = CountAtRevision(pods, revision);
        var isRolloutComplete =
            statefulSet.At("spec", "updateStrategy", "type")?.GetString() == "RollingUpdate"
            && updated == Replicas(statefulSet)
            && ready == updated;
        if (isRolloutComplete)
            current = revision;
        var status = new JsonObject
        {
            ["observedGeneration"] = statefulSet.Generation,
            ["replicas"] = pods.Length,
            ["availableReplicas"] = ready,
            ["currentRevision"] = current,
            ["updateRevision"] = revision,
            ["collisionCount"] = 0,
        };
        PutCount(status, "readyReplicas", ready);
        PutCount(status, "currentReplicas", CountAtRevision(pods, current));
        PutCount(status, "updatedReplicas", updated);
        if (statefulSet.Status.Json is { } reported && JsonNode.DeepEquals(JsonObject.Create(reported), status))
            return;
        api.Verbs.UpdateAsController(statefulSet.Key, ControllerRequest.Manager, "status", json =>
            json["status"] = status.DeepClone()
        );
    }

    /// <summary>
    /// Sets a count unless it is zero. The API server omits zero counts, except replicas and availableReplicas.
    /// </summary>
    private static void PutCount(JsonObject status, string name, int count)
    {
        if (count > 0)
            status[name] = count;
    }

    private static int CountAtRevision(KubeObject[] pods, string revision) =>
        pods.Count(pod => !pod.IsTerminating && pod.Label(Pods.RevisionLabel) == revision);

    private static int Replicas(KubeObject statefulSet) => statefulSet.At("spec", "replicas")?.GetInt32() ?? 1;

    private ImmutableSortedDictionary<int, KubeObject> PodsOf(KubeObject statefulSet) =>
        api
            .Store.List(ResourceType.Pods, statefulSet.Key.Namespace)
            .Items.Where(pod => Owners.Of(pod).Contains(statefulSet.Uid) && Pods.OrdinalOf(pod.Key.Name) is not null)
            .ToImmutableSortedDictionary(pod => Pods.OrdinalOf(pod.Key.Name)!.Value, pod => pod);
}
