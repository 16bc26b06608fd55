using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>
/// Installs a repository to learn which objects it generates. For each of them, it then installs and removes the
/// repository on a platform in which a foreign object has that name.
/// </summary>
public sealed class ForeignObjectTests(ITestOutputHelper output)
{
    /// <summary>The reconciler does not prune a source that declares nothing.</summary>
    private const string ReuseApproval = """
        {"metadata": {"annotations": {"gitopskafka.io/approve": "reuse-volumes until 2099-01-01"}}}
        """;

    private static readonly ManifestSet Remainder = ManifestSet.Empty.With(
        JsonNode
            .Parse(
                """
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "GitSource",
                 "metadata": {"name": "remainder", "namespace": "streaming"}, "spec": {"url": "https://git.test/a.git"}}
                """
            )!
            .AsObject()
    );

    [Fact]
    public void Foreign_CA_and_volume_are_reported_and_unchanged() =>
        Check([Baselines.Get("secured").Manifests], key =>
            key.Name is "orders-cluster-ca" or "data-0-orders-brokers-0"
        );

    [Fact]
    [Trait("Category", "Soak")]
    public void Foreign_objects_of_every_kind_are_reported_and_unchanged() =>
        Check(
            [
                .. Baselines.All.Select(baseline => baseline.Manifests),
                With("single-node", "KafkaCluster", "monitoring", """{"canary": {"enabled": true}}"""),
                With(
                    "dedicated",
                    "KafkaCluster",
                    "brokerPools",
                    """[{"name": "large", "firstId": 100, "replicas": 1, "storage": {"ephemeral": true}}]"""
                ),
                With("ingress", "KafkaCluster", "listeners", RouteListeners),
            ],
            key => CampaignSettings.Names?.IsMatch($"{key}") != false
        );

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData("secured", "Secret/streaming/orders-cluster-ca")]
    [InlineData("secured", "Secret/streaming/checkout")]
    [InlineData("registry", "StatefulSet/streaming/schemas-registry")]
    [InlineData("external-manage", "ConfigMap/streaming/legacy.externalkafkacluster-baseline")]
    public void Resource_recovers_when_the_foreign_object_is_deleted(string baseline, string name)
    {
        var manifests = Baselines.Get(baseline).Manifests;
        var generated = FindGenerated(manifests).Single(live => $"{live.Key}" == name);

        var problems = SimulatedPlatform.Run(1, async platform =>
        {
            await InstallAsync(platform, manifests, ToForeign(generated));
            Assert.NotEmpty(await platform.FindProblemsAsync());
            await platform.Environment.Kubernetes.DeleteAsync(generated.Key, null, default);
            await platform.WaitAsync(TimeSpan.FromMinutes(12));
            return await platform.FindProblemsAsync();
        });

        Assert.True(problems.IsEmpty, string.Join('\n', problems));
    }

    [Fact]
    public void Recreated_StatefulSet_mounts_the_relabeled_PVC_that_its_pod_had()
    {
        var claim = new ObjectKey(ResourceType.PersistentVolumeClaims, "streaming", "data-0-orders-brokers-0");
        var brokers = new ObjectKey(ResourceType.StatefulSets, "streaming", "orders-brokers");

        var problems = SimulatedPlatform.Run(1, async platform =>
        {
            var kubernetes = platform.Environment.Kubernetes;
            await InstallAsync(platform, Baselines.Get("single-node").Manifests, foreign: null);
            var labels = new JsonObject { ["gitopskafka.io/cluster"] = null, ["team"] = "storage" };
            await kubernetes.PatchAsync(
                claim,
                new() { ["metadata"] = new JsonObject { ["labels"] = labels } },
                "kubectl",
                default
            );
            await platform.WaitAsync(TimeSpan.FromMinutes(1));
            Assert.Equal("orders", (await kubernetes.GetAsync(claim, default))!.Label("gitopskafka.io/mounted-by"));

            platform.Kill("worker");
            await kubernetes.DeleteAsync(brokers, null, default);
            await platform.WaitAsync(TimeSpan.FromMinutes(6));
            return await platform.FindProblemsAsync();
        });

        Assert.True(problems.IsEmpty, string.Join('\n', problems));
    }

    [Fact]
    public void PVC_that_was_created_in_advance_is_used_and_never_changed()
    {
        var manifests = Baselines.Get("single-node").Manifests;
        var json = ToForeign(FindGenerated(manifests).Single(live => live.Key.Name == "data-0-orders-brokers-0"))
            .ToNode();
        json["metadata"]!.AsObject().Remove("labels");
        var claim = KubeObject.Of(ResourceType.PersistentVolumeClaims, json);

        var (before, after) = SimulatedPlatform.Run(1, async platform =>
        {
            var created = (await InstallAsync(platform, manifests, claim)).Single(live => live.Key == claim.Key);
            Assert.Empty(await platform.FindProblemsAsync());
            await RemoveAsync(platform);
            Assert.Empty(FindResources(platform));
            return (created, await platform.Environment.Kubernetes.GetAsync(claim.Key, default));
        });

        Assert.Equal(before.ResourceVersion, after?.ResourceVersion);
    }

    private static string RouteListeners =>
        """
            [{"name": "route", "port": 9094, "type": "route", "tls": true, "authentication": {"type": "none"},
              "external": {"bootstrapHost": "a.test", "brokerHost": "broker-{id}.a.test"}},
             {"name": "gateway", "port": 9095, "type": "tlsroute", "tls": true, "authentication": {"type": "none"},
              "external": {"bootstrapHost": "b.test", "brokerHost": "broker-{id}.b.test", "parentRefs": [{"name": "edge"}]}}]
            """;

    private static ManifestSet With(string baseline, string kind, string field, string json) =>
        new WrittenHistory(baseline).Edit(kind, manifest => manifest["spec"]![field] = JsonNode.Parse(json)).Manifests;

    private void Check(IEnumerable<ManifestSet> repositories, Predicate<ObjectKey> isSelected)
    {
        var cases = repositories
            .SelectMany(FindGenerated, (manifests, generated) => (Manifests: manifests, Object: generated))
            .DistinctBy(item => item.Object.Key)
            .Where(item => isSelected(item.Object.Key))
            .ToList();
        output.WriteLine($"{cases.Count} objects: {string.Join(' ', cases.Select(item => item.Object.Key))}");

        var failures = cases.SelectMany(item => FindFailures(item.Manifests, ToForeign(item.Object))).ToList();

        Assert.NotEmpty(cases);
        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    private static List<KubeObject> FindGenerated(ManifestSet manifests) => SimulatedPlatform.Run(1, async platform =>
        {
            var before = await InstallAsync(platform, manifests, foreign: null);
            Assert.True(FindResources(platform).Count > 0, $"Not applied: {string.Join('\n', platform.Events)}");
            return FindObjects(platform).ExceptBy(before.Select(live => live.Key), live => live.Key).ToList();
        });

    private static List<string> FindFailures(ManifestSet manifests, KubeObject foreign) =>
        SimulatedPlatform.Run(1, async platform =>
        {
            var failures = new List<string>();
            var before = (await InstallAsync(platform, manifests, foreign)).Single(live => live.Key == foreign.Key);
            var messages = FindResources(platform)
                .SelectMany(live => live.At("status", "conditions").Items())
                .Select(condition => condition.Text("message") ?? "")
                .ToHashSet(StringComparer.Ordinal);
            if (!messages.Any(message => Names(message, foreign.Key)))
                failures.Add($"no status names {foreign.Key}: {string.Join(" | ", messages)}");

            await RemoveAsync(platform);
            if (FindResources(platform) is [_, ..] remaining)
                failures.Add($"{foreign.Key} prevents the deletion of {string.Join(", ", remaining)}");
            if (
                (await platform.Environment.Kubernetes.GetAsync(foreign.Key, default))?.ResourceVersion
                != before.ResourceVersion
            )
                failures.Add($"{foreign.Key} was changed or deleted");
            return failures.Concat(platform.Violations).ToList();
        });

    /// <summary>The deletion of a topic from Git waits for its cluster, which may never have started.</summary>
    private static async Task RemoveAsync(SimulatedPlatform platform)
    {
        await platform.PushAsync(new HistoryStep("remove", Remainder.ToFiles()));
        await platform.WaitAsync(TimeSpan.FromMinutes(1));
        foreach (var live in FindResources(platform).OrderByDescending(live => ResourceKinds.Rank(live.Key.Type.Kind)))
            await platform.Environment.Kubernetes.DeleteAsync(live.Key, null, SimulatedUser.Person, default);
        for (var minutes = 0; minutes < 15 && FindResources(platform).Count > 0; minutes++)
            await platform.WaitAsync(TimeSpan.FromMinutes(1));
    }

    private static bool Names(string message, ObjectKey key) =>
        message.Contains($"{key} ", StringComparison.Ordinal)
        || message.Contains($"{key.Type.Kind} {key.Name} ", StringComparison.Ordinal);

    /// <returns>The objects that existed before the first commit.</returns>
    private static async Task<List<KubeObject>> InstallAsync(
        SimulatedPlatform platform,
        ManifestSet manifests,
        KubeObject? foreign
    )
    {
        if (foreign?.Key.Type == ResourceType.PersistentVolumeClaims)
        {
            var clusters = manifests.Keys.Where(key => key.Kind == "KafkaCluster");
            manifests = clusters.Aggregate(manifests, (set, key) => WrittenWorkloads.Patch(set, key, ReuseApproval));
        }

        var step = new HistoryStep("install", manifests.ToFiles());
        await platform.CreateAsync(Prerequisites.For([step]));
        if (foreign is not null)
            platform.Environment.Kubernetes.Verbs.Create(foreign, SimulatedUser.Person, "other-operator");
        // An approval in the first commit does not count.
        await platform.PushAsync(new HistoryStep("start", Remainder.ToFiles()));
        // The controllers of Kubernetes write the status of the foreign object first.
        await platform.WaitAsync(TimeSpan.FromMinutes(1));
        var before = FindObjects(platform);
        await platform.PushAsync(step);
        await platform.WaitAsync(TimeSpan.FromMinutes(6));
        return before;
    }

    private static KubeObject ToForeign(KubeObject generated)
    {
        var text = generated.Json.GetRawText().Replace("gitopskafka", "example", StringComparison.Ordinal);
        var json = JsonNode.Parse(text)!.AsObject();
        json["metadata"] = new JsonObject { ["name"] = generated.Key.Name, ["namespace"] = generated.Key.Namespace };
        json.Remove("status");
        // A StatefulSet labels its PVCs with its selector.
        if (generated.Key.Type == ResourceType.PersistentVolumeClaims)
            json["metadata"]!["labels"] = new JsonObject { ["app"] = "other" };
        if (json.ContainsKey("data"))
            json["data"] = new JsonObject { ["ca.key"] = "dGhlaXJz" };
        if (generated.Key.Type == ResourceType.StatefulSets)
            json["spec"]!["replicas"] = 0;
        return KubeObject.Of(generated.Key.Type, json);
    }

    private static List<KubeObject> FindResources(SimulatedPlatform platform) =>
        [
            .. platform.Environment.Kubernetes.Store.FindAll(live =>
                live.Key.Type.Group == ResourceKinds.Group && live.Key.Name != "remainder"
            ),
        ];

    private static List<KubeObject> FindObjects(SimulatedPlatform platform) =>
        [
            .. platform.Environment.Kubernetes.Store.FindAll(live =>
                live.Key.Type.Group != ResourceKinds.Group
                && live.Key.Type != ResourceType.Events
                && live.Key.Namespace.Length > 0
            ),
        ];
}
