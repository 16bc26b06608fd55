using System.Net;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Sources;
using ObjectWriter = GitOpsKafka.Cli.Install.ObjectWriter;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

/// <summary>
/// A cluster with a default StorageClass, in which everything that is applied is ready immediately. An apply replaces
/// the whole object. Not thread-safe.
/// </summary>
internal sealed class InstallClusterFake : KubernetesApiStub, IKubernetesDiagnostics
{
    public const string Commit = "0123456789abcdef0123456789abcdef01234567";

    private int _version;

    public InstallClusterFake() =>
        Put(
            new ObjectKey(ResourceType.StorageClasses, "", "standard"),
            """
            {"metadata":{"annotations":{"storageclass.kubernetes.io/is-default-class":"true"}},
             "allowVolumeExpansion":true}
            """
        );

    public Dictionary<ObjectKey, KubeObject> Objects { get; } = [];

    /// <summary>The writes in order, such as <c>apply Namespace/gitopskafka</c>. Dry runs are not included.</summary>
    public List<string> Writes { get; } = [];

    /// <summary>Deleted objects that stay terminating until another object, the value, is deleted.</summary>
    public Dictionary<ObjectKey, ObjectKey> HeldUntil { get; } = [];

    public string Version { get; set; } = "v1.34.3-gke.100";

    /// <summary>The permissions that the user lacks, such as <c>create clusterroles</c>.</summary>
    public HashSet<string> Denied { get; } = [];

    /// <summary>Returns the metrics of a pod by its name.</summary>
    public Func<string, string> Metrics { get; set; } = _ => "gitopskafka_bus_confirmed_total{scope=\"a b\"} 3 17000\n";

    /// <summary>The status that a GitSource gets when it is applied.</summary>
    public string SourceStatus { get; set; } = Status("True", "RevisionInForce", "commit is active", Commit);

    /// <summary>Whether the change that adopts a GitSource reaches a worker.</summary>
    public bool AdoptsSources { get; set; } = true;

    /// <summary>Runs before each apply, and may throw. By default, it denies the dry run of <c>check</c>.</summary>
    public Action<KubeObject> Admit { get; set; } =
        desired =>
        {
            if (desired.Key.Name == "gitopskafka-check")
                throw new KubernetesApiException(HttpStatusCode.UnprocessableEntity, "Invalid", "denied [GS-03]");
        };

    public static string Status(string ready, string reason, string message, string? appliedCommit = null) =>
        $$"""
            {"observedGeneration":1,"commit":"{{Commit}}",{{(
                appliedCommit is null ? "" : $"\"appliedCommit\":\"{appliedCommit}\","
            )}}
             "conditions":[{"type":"Ready","status":"{{ready}}","reason":"{{reason}}","message":"{{message}}",
                            "observedGeneration":1,"lastTransitionTime":"2026-03-01T15:00:00Z"}]}
            """;

    /// <summary>Stores an object without recording a write.</summary>
    public KubeObject Put(ObjectKey key, string json) => Objects[key] = Complete(key, JsonNode.Parse(json)!);

    /// <summary>Stores a ready resource that has the finalizer of GitOpsKafka.</summary>
    public KubeObject PutResource(string kind, string @namespace, string name, string spec = "{}") =>
        Put(
            new ObjectKey(ResourceKinds.Get(kind).Type, @namespace, name),
            $$"""
            {"metadata":{"finalizers":["{{MetadataKeys.TeardownFinalizer}}"]},"spec":{{spec}},
             "status":{{Status("True", "Ready", "ready")}} }
            """
        );

    /// <summary>Changes a stored object without recording a write.</summary>
    public void Edit(ObjectKey key, Action<JsonObject> edit)
    {
        var json = Objects[key].ToNode();
        edit(json);
        Objects[key] = KubeObject.Of(key.Type, json);
    }

    public void MarkTerminating(ObjectKey key) =>
        Edit(key, json => json["metadata"]!["deletionTimestamp"] = "2026-03-01T15:00:00Z");

    public Task<string> GetVersionAsync(CancellationToken cancellationToken) =>
        Version.Length > 0
            ? Task.FromResult(Version)
            : throw new KubernetesApiException(default, "Unreachable", "get version: no response");

    public Task<bool> IsAllowedAsync(
        string verb,
        ResourceType type,
        string @namespace,
        CancellationToken cancellationToken
    ) => Task.FromResult(!Denied.Contains($"{verb} {type.Plural}"));

    public Task<string> GetMetricsAsync(ObjectKey pod, int port, CancellationToken cancellationToken) =>
        Task.FromResult(Metrics(pod.Name));

    public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        Task.FromResult(Objects.GetValueOrDefault(key));

    public override Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        if (type.Group == ResourceKinds.Group && !Objects.ContainsKey(new(InstallTypes.Crds, "", type.ToString())))
            throw new KubernetesApiException(HttpStatusCode.NotFound, "NotFound", "the resource was not found");
        var labels = (labelSelector?.Split(',') ?? []).Select(term => term.Split('='));
        var items = Objects.Values.Where(live =>
            live.Key.Type == type
            && (@namespace is null || live.Key.Namespace == @namespace)
            && labels.All(label => live.Label(label[0]) is { } value && (label.Length == 1 || value == label[1]))
        );
        return Task.FromResult(new ObjectList([.. items], "1"));
    }

    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        Admit(desired);
        var json = desired.ToNode();
        if (desired.Key.Type == ResourceKinds.Sources && AdoptsSources)
            (json["metadata"]!["annotations"] ??= new JsonObject())[MetadataKeys.DesiredHash] = "a1";
        var result = Complete(desired.Key, json);
        if (options.DryRun)
            return Task.FromResult(result);
        Writes.Add($"apply {ObjectWriter.NameOf(desired.Key)}");
        Objects[desired.Key] = result;
        Reconcile(result);
        return Task.FromResult(result);
    }

    public override Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken)
    {
        if (!Objects.ContainsKey(key))
            return Task.FromResult(false);
        Writes.Add($"delete {ObjectWriter.NameOf(key)}");
        if (HeldUntil.ContainsKey(key))
        {
            MarkTerminating(key);
            return Task.FromResult(true);
        }

        Objects.Remove(key);
        foreach (var held in HeldUntil.Where(entry => entry.Value == key))
            Objects.Remove(held.Key);
        if (InstallTypes.Workloads.Contains(key.Type))
            Objects.Remove(PodOf(key));
        if (key.Type == ResourceType.Namespaces)
            Objects.Keys.Where(other => other.Namespace == key.Name).ToList().ForEach(other => Objects.Remove(other));
        return Task.FromResult(true);
    }

    public override Task<bool> RemoveFinalizerAsync(
        KubeObject live,
        string finalizer,
        CancellationToken cancellationToken
    )
    {
        Writes.Add($"release {live.Key}");
        Edit(live.Key, json => json["metadata"]!["finalizers"] = live.FinalizersWithout(finalizer));
        return Task.FromResult(true);
    }

    public static ObjectKey PodOf(ObjectKey workload) =>
        new(ResourceType.Pods, workload.Namespace, $"{workload.Name}-0");

    private KubeObject Complete(ObjectKey key, JsonNode json)
    {
        var metadata = json["metadata"] ??= new JsonObject();
        metadata["name"] = key.Name;
        metadata["namespace"] = key.Namespace;
        metadata["uid"] = key.ToString();
        metadata["generation"] = 1;
        metadata["resourceVersion"] = $"{++_version}";
        return KubeObject.Of(key.Type, json);
    }

    /// <summary>Does the work of the Kubernetes controllers and of GitOpsKafka.</summary>
    private void Reconcile(KubeObject live)
    {
        var key = live.Key;
        if (key.Type == InstallTypes.Crds)
            SetStatus(key, """{"conditions":[{"type":"Established","status":"True"}],"storedVersions":["v1alpha1"]}""");
        if (key.Type == ResourceKinds.Sources)
            SetStatus(key, SourceStatus);
        if (InstallTypes.Workloads.Contains(key.Type))
        {
            var count = live.At("spec", "replicas");
            SetStatus(
                key,
                $$"""
                {"observedGeneration":1,"replicas":{{count}},"updatedReplicas":{{count}},"readyReplicas":{{count}} }
                """
            );
            Put(PodOf(key), live.At("spec", "template").ToString()!);
            SetStatus(PodOf(key), """{"conditions":[{"type":"Ready","status":"True"}]}""");
        }

        if (key == Component.Worker.KeyIn(key.Namespace))
        {
            foreach (var kind in new[] { "KafkaCluster", "KafkaTopic", "KafkaUser" })
                PutResource(kind, key.Namespace, "gitopskafka-events", """{"deletionProtection":true}""");
            PutResource("KafkaUser", key.Namespace, "gitopskafka-events-reader", """{"deletionProtection":true}""");
        }
    }

    public void SetStatus(ObjectKey key, string status) => Edit(key, json => json["status"] = JsonNode.Parse(status));
}
