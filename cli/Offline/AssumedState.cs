using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Cli.Offline;

/// <summary>
/// Builds what Kubernetes would contain if a revision were applied and healthy. The planner supplies the objects, and
/// the simulated API server adds their defaults and managed fields, without which no removal would show. No controller
/// runs, so the result takes no time to settle and is always the same. Not thread-safe.
/// </summary>
internal sealed class AssumedState
{
    private const string PodRevision = "assumed";

    private readonly Revision _revision;
    private readonly SimulatedKubernetes _kubernetes;
    private ObservedState _state = new(
        ResourceKinds
            .All.Select(kind => kind.Type)
            .Union(ResourceKinds.WatchedTypes)
            .Union(OptionalTypes.All)
            .ToImmutableDictionary(type => type, _ => ImmutableDictionary<ObjectKey, KubeObject>.Empty)
    );

    private AssumedState(Revision revision, TimeProvider time)
    {
        _revision = revision;
        _kubernetes = new SimulatedKubernetes(time, new Random(1));
    }

    /// <param name="unchanged">
    /// The hashes of the manifests that will be planned. A manifest with such a hash removes no field, so it bypasses
    /// the API server unless it owns objects there.
    /// </param>
    /// <exception cref="KubernetesApiException">Kubernetes would reject one of the objects.</exception>
    public static ObservedState Of(
        Revision revision,
        HashSet<string> unchanged,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var assumed = new AssumedState(revision, time);
        foreach (var kind in ResourceKinds.All)
        {
            foreach (var desired in revision.OfKind(kind.Name))
            {
                cancellationToken.ThrowIfCancellationRequested();
                var runsPods = kind is IWorkloadKind;
                assumed.AddResource(kind, desired, usesServer: runsPods || !unchanged.Contains(desired.Hash));
                if (runsPods)
                    assumed.AddGeneratedObjects(desired);
                foreach (var annotated in kind.AssumeAnnotations(desired.Value, assumed._state))
                    assumed.Store(annotated);
            }
        }

        return assumed._state;
    }

    private void AddResource(KindDefinition kind, DesiredResource desired, bool usesServer)
    {
        var manifest = new ResourceDifference(desired, _revision.Commit, null, []).ApplyEffect().Desired;
        var applied = usesServer ? Apply(manifest) : manifest;
        var parent = kind.ParentOf(desired.Value) is { } key ? _revision.Resources.GetValueOrDefault(key) : null;
        var status = kind.AssumeStatus(new AssumedResource(desired.Value, UidOf(applied), parent?.Value));
        var json = JsonSerializer.SerializeToNode(status, ResourceJson.Options)?.AsObject() ?? [];
        json["observedGeneration"] = 1;
        json["commit"] = _revision.Commit.Sha;
        json[AppliedManifest.Field] = JsonSerializer.SerializeToNode(
            AppliedManifest.For(applied),
            ResourceJson.Options
        );
        // A Ready external server would be evidence that it matches the manifests, which Git cannot show.
        if (desired.Value is not IExternalServer)
            json["conditions"] = ReadyConditions();
        Add(applied, json);
    }

    private void AddGeneratedObjects(DesiredResource desired)
    {
        var effects = Planner.PlanOne(desired, _revision.Commit, _state)?.Effects ?? [];
        foreach (var effect in effects.OfType<Effect.ApplyObject>().Where(apply => !apply.Exists))
        {
            var applied = Apply(effect.Desired);
            if (applied.Key.Type == ResourceType.StatefulSets)
                AddStatefulSet(applied);
            else
                Store(applied);
        }
    }

    private void AddStatefulSet(KubeObject statefulSet)
    {
        var replicas = statefulSet.At("spec", "replicas")?.GetInt32() ?? 1;
        var status = new JsonObject
        {
            ["observedGeneration"] = 1,
            ["replicas"] = replicas,
            ["readyReplicas"] = replicas,
            ["updatedReplicas"] = replicas,
            ["currentRevision"] = PodRevision,
            ["updateRevision"] = PodRevision,
        };
        Add(statefulSet, status);
        foreach (var key in StatefulSetMembers.PodsOf(statefulSet))
        {
            var ordinal = Pods.OrdinalOf(key.Name)!.Value;
            var pod = Pods.Create(statefulSet, ordinal, PodRevision).ToNode();
            pod["spec"]!["nodeName"] = key.Name;
            Add(
                KubeObject.Of(ResourceType.Pods, pod),
                new JsonObject { ["phase"] = "Running", ["conditions"] = ReadyConditions() }
            );
            foreach (var pvc in Pods.CreatePvcs(statefulSet, ordinal))
                AddPvc(pvc.ToNode());
        }
    }

    private void AddPvc(JsonObject pvc)
    {
        var spec = pvc["spec"]!;
        spec["storageClassName"] ??= "default";
        Add(
            KubeObject.Of(ResourceType.PersistentVolumeClaims, pvc),
            new JsonObject { ["phase"] = "Bound", ["capacity"] = spec["resources"]!["requests"]!.DeepClone() }
        );
    }

    private KubeObject Apply(KubeObject desired) =>
        _kubernetes.Verbs.Apply(desired, new ApplyOptions(MetadataKeys.FieldManager), SimulatedUser.Operator);

    private void Add(KubeObject applied, JsonObject status)
    {
        var json = applied.ToNode();
        var metadata = json["metadata"]!;
        metadata["uid"] = UidOf(applied);
        metadata["generation"] = 1;
        metadata["creationTimestamp"] = "1970-01-01T00:00:00Z";
        json["status"] = status;
        Store(KubeObject.Of(applied.Key.Type, json));
    }

    private void Store(KubeObject live) => _state = _state.With(live);

    private static string UidOf(KubeObject applied) => applied.Uid.Length > 0 ? applied.Uid : applied.Key.ToString();

    private static JsonNode? ReadyConditions() =>
        JsonNode.Parse("""[{"type": "Ready", "status": "True", "reason": "Ready", "message": ""}]""");
}
