using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// The workloads that no generated history expresses, because an annotation starts them or a timer continues them. Also
/// the workload of the default run, which cannot afford to choose among the generated ones.
/// </summary>
internal static class WrittenWorkloads
{
    private static readonly ResourceKey Cluster = ResourceKey.Of(KafkaCluster.KindName, "streaming", "orders");
    private static readonly ResourceKey Topic = ResourceKey.Of(KafkaTopic.KindName, "streaming", "orders.v1");
    private static readonly ResourceKey User = ResourceKey.Of(KafkaUser.KindName, "streaming", "checkout");

    private static readonly ManifestSet SingleNode = Baselines.Get("single-node").Manifests;
    private static readonly ManifestSet Secured = Baselines.Get("secured").Manifests;

    public static Workload TopicRecreation { get; } =
        Create("topic-recreation", minutes: 0, SingleNode, SingleNode.Without(Topic), SingleNode);

    public static IEnumerable<Workload> All()
    {
        yield return TopicRecreation;

        var delayed = Patch(SingleNode, Cluster, """{"spec": {"deletionDelay": "5m"}}""");
        yield return Create("delayed-deletion", minutes: 5, delayed, delayed.Without(Topic), delayed);

        var brokers = Baselines.Get("three-brokers").Manifests;
        var drain = Create("drain", minutes: 0, brokers, brokers);
        var request = new Incident.ResourceAnnotated(Cluster, MetadataKeys.Rebalance, "drain=2");
        yield return drain with
        {
            Step = drain.Step with { Incidents = [request] },
        };

        yield return Replacement();

        foreach (var ca in new[] { "cluster", "clients" })
        {
            var rotated = Annotate(Secured, Cluster, MetadataKeys.RotateCa, ca);
            yield return Create($"{ca}-ca-rotation", minutes: 15, Secured, rotated);
        }

        foreach (var type in new[] { "scram-sha-512", "mtls" })
        {
            var user = Patch(Secured, User, $$"""{"spec": {"authentication": {"type": "{{type}}"} } }""");
            yield return Create($"{type}-rotation", minutes: 0, user, Rotate(user));
            var graceful = Patch(user, User, """{"spec": {"authentication": {"rotation": {"gracePeriod": "5m"}}}}""");
            yield return Create($"graceful-{type}-rotation", minutes: 5, graceful, Rotate(graceful));
        }
    }

    private static Workload Replacement()
    {
        var brokers = Baselines.Get("three-brokers").Manifests;
        var workload = Create("replacement", minutes: 0, brokers, brokers);
        var request = new Incident.ResourceAnnotated(Cluster, ClusterRequest.Replace.Annotation, "2");
        return workload with { Step = workload.Step with { Incidents = [request] } };
    }

    public static Workload OffsetReset()
    {
        const string Reset = """
            {"spec": {"offsetReset": {"id": "replay", "until": "2026-01-31", "topics": [{"name": "legacy.orders", "to": "earliest"}]}}}
            """;
        var group = ResourceKey.Of(KafkaGroup.KindName, "streaming", "reader.legacy.orders");
        var before = Baselines.Get("external-group").Manifests;
        var reset = Patch(before, group, Reset);
        return Create("offset-reset", minutes: 0, before, reset, Touch(reset, group));
    }

    public static Workload Create(string name, int minutes, params ManifestSet[] commits)
    {
        var history = new GeneratedHistory(name, "", [.. commits.Select(set => new HistoryStep(name, set.ToFiles()))]);
        return Workload.Of(history, step: 1) with
        {
            Name = name,
            Prerequisites = Prerequisites.For(history.Steps),
            Duration = TimeSpan.FromMinutes(minutes),
        };
    }

    /// <summary>Edits a manifest without changing what it declares.</summary>
    public static ManifestSet Touch(ManifestSet set, ResourceKey key) =>
        Annotate(set, key, "example.com/reviewed", "yes");

    private static ManifestSet Rotate(ManifestSet set) => Annotate(set, User, MetadataKeys.Rotate, "first");

    private static ManifestSet Annotate(ManifestSet set, ResourceKey key, string name, string value) =>
        Patch(set, key, $$"""{"metadata": {"annotations": {"{{name}}": "{{value}}"} } }""");

    public static ManifestSet Patch(ManifestSet set, ResourceKey key, string mergePatch)
    {
        var manifest = set.Get(key);
        JsonMergePatch.Apply(manifest, JsonNode.Parse(mergePatch)!.AsObject());
        return set.With(manifest);
    }
}
