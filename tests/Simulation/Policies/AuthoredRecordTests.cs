using GitOpsKafka.Tests.Simulation.Groups;
using GitOpsKafka.Tests.Support.Generated.Model;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>Without the webhook, an author writes the records of a worker on manifests that must be denied.</summary>
public sealed class AuthoredRecordTests
{
    private const string Cluster = """ "clusterRef": {"kind": "ExternalKafkaCluster", "name": "legacy"} """;
    private const string Budget = "policies: [{name: disks, topics: {storageBudget: 5Gi}}]";
    private const string Internal = "__transaction_state";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Records_do_not_excuse_a_rule(bool hasHash) => RunWithoutWebhook("", async platform =>
        {
            await ApplyAsync(platform, AsApplied(TopicOf("carts", 1, Internal), hasHash));

            Assert.Null(platform.Kafka.Topics.Find(Internal));
        });

    [Fact]
    public void Source_label_does_not_excuse_a_rule_in_a_commit() => RunWithoutWebhook("", async platform =>
        {
            var topic = TopicOf("carts", 1, Internal);
            var labeled = AsApplied(topic, hasHash: true);
            labeled["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "other" };
            var live = await ApplyAsync(platform, labeled);

            await platform.PushAsync(null, $"---\n{topic.ToJsonString()}\n");
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(1));
            await platform.Platform.Environment.Kubernetes.DeleteAsync(live.Key, live.Uid, default);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(7));

            Assert.Null(platform.Kafka.Topics.Find(Internal));
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Records_do_not_reserve_storage(bool hasHash) => RunWithoutWebhook(Budget, async platform =>
        {
            await ApplyAsync(platform, AsApplied(TopicOf("carts", 1), hasHash));
            await ApplyAsync(platform, AsApplied(TopicOf("carts", 9), hasHash));

            Assert.Single(platform.Kafka.Topics.Find("carts")!.Partitions);
        });

    [Fact]
    public void Records_do_not_release_storage() => RunWithoutWebhook(Budget, async platform =>
        {
            await ApplyAsync(platform, TopicOf("carts", 4));
            var understated = AsApplied(TopicOf("carts", 1), hasHash: false);
            understated["spec"]!["partitions"] = 4;
            await ApplyAsync(platform, understated);

            await ApplyAsync(platform, TopicOf("orders", 3));

            Assert.NotNull(platform.Kafka.Topics.Find("carts"));
            Assert.Null(platform.Kafka.Topics.Find("orders"));
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Blocked_spec_does_not_release_storage(bool hasHash) => RunWithoutWebhook(Budget, async platform =>
        {
            await ApplyAsync(platform, TopicOf("carts", 4));
            var understated = TopicOf("carts", 1);
            understated["spec"]!["config"]!["segment.bytes"] = "268435456";
            await ApplyAsync(platform, AsApplied(understated, hasHash));

            await ApplyAsync(platform, TopicOf("orders", 2));

            Assert.NotNull(platform.Kafka.Topics.Find("carts"));
            Assert.Null(platform.Kafka.Topics.Find("orders"));
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Records_do_not_excuse_a_group(bool hasHash) =>
        RunWithoutWebhook("policies: [{name: owners, requiredLabels: [owner]}]", async platform =>
        {
            const string Spec = $$"""
                {{Cluster}},
                "offsetReset": {"id": "a", "until": "2026-01-31", "topics": [{"name": "{{Topic}}", "to": "latest"}]}
                """;

            await ApplyAsync(platform, AsApplied(Manifest("KafkaGroup", Group, Spec), hasHash));

            Assert.Equal(("PolicyViolated", "50 50 50"), (platform.Reason, platform.Offsets));
        });

    [Fact]
    public void Records_do_not_excuse_a_schema() => RunWithoutWebhook("", async platform =>
        {
            const string Registry = $$"""
                "connection": {"url": "http://{{ExternalHosts.Registry}}:8081"}, "mode": "Manage",
                "policies": [{"name": "safe", "schemas": {"compatibility": ["FULL"]} }]
                """;
            const string Spec = """
                "type": "AVRO", "schemaRegistryRef": {"kind": "ExternalSchemaRegistry", "name": "legacy"},
                "compatibility": "NONE", "schema": "\"string\""
                """;
            await ApplyAsync(platform, Manifest("ExternalSchemaRegistry", "legacy", Registry));

            var live = await ApplyAsync(platform, AsApplied(Manifest("Schema", "carts-value", Spec), hasHash: false));

            Assert.Equal(("PolicyViolated", null), (live.FindCondition("Ready")?.Reason, live.Status.Number("id")));
        });

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void Applied_violation_allows_other_edits(bool isFromGit, bool isFromEarlierRelease) =>
        RunWithoutWebhook("", async platform =>
        {
            var topic = TopicOf("carts", 9);
            await WriteAsync();
            if (isFromEarlierRelease)
                await RemoveAcceptanceAsync(platform, ToObject(topic).Key);
            platform.ClusterSpec = "policies: [{name: small, topics: {storageBudget: 5Gi, partitions: {max: 4}}}]";
            await WriteAsync();

            foreach (var size in new[] { "2000000", "3000000" })
            {
                topic["spec"]!["config"]!["max.message.bytes"] = size;
                await WriteAsync();
                Assert.Equal(size, platform.Kafka.Topics.Find("carts")!.Config["max.message.bytes"]);
            }

            async Task WriteAsync()
            {
                await platform.CommitAsync(null, isFromGit ? $"---\n{topic.ToJsonString()}\n" : "");
                if (!isFromGit)
                    await ApplyAsync(platform, topic);
            }
        });

    [Fact]
    public void Sequence_of_a_former_source_does_not_outrank_an_edit() => RunWithoutWebhook("", async platform =>
        {
            var topic = TopicOf("carts", 1);
            await ApplyAsync(platform, topic);

            topic["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.Sequence] = "99" };
            topic["spec"]!["config"]!["max.message.bytes"] = "2000000";
            await ApplyAsync(platform, topic);

            Assert.Equal("2000000", platform.Kafka.Topics.Find("carts")!.Config.GetValueOrDefault("max.message.bytes"));
        });

    private static async Task RemoveAcceptanceAsync(GroupPlatform platform, ObjectKey key)
    {
        var api = platform.Platform.Environment.Kubernetes;
        var live = (await api.GetAsync(key, default))!;
        var status = live.ToNode()["status"]!.DeepClone().AsObject();
        status.Remove("accepted");
        platform.Platform.Kill("worker");
        await api.ApplyStatusAsync(live.ToApplyPatch("status", status), new(MetadataKeys.StatusManager), default);
        await platform.Platform.WaitAsync(TimeSpan.FromMinutes(1));
        Assert.StartsWith("0/", (await api.GetAsync(key, default))!.Status.Text("accepted"), StringComparison.Ordinal);
    }

    private static void RunWithoutWebhook(string clusterSpec, Func<GroupPlatform, Task> scenario) =>
        Run(async platform =>
        {
            platform.ClusterSpec = clusterSpec;
            await platform.CommitAsync(null);
            platform.Platform.Environment.Kubernetes.UseAdmission(null);
            await scenario(platform);
        });

    /// <summary>Waits until the reconciler has also requested a change that seems to be in progress.</summary>
    private static async Task<KubeObject> ApplyAsync(GroupPlatform platform, JsonObject manifest)
    {
        var api = platform.Platform.Environment.Kubernetes;
        var live = await api.ApplyAsync(ToObject(manifest), new ApplyOptions(MetadataKeys.FieldManager), default);
        await platform.Platform.WaitAsync(TimeSpan.FromMinutes(7));
        return (await api.GetAsync(live.Key, default))!;
    }

    private static JsonObject AsApplied(JsonObject manifest, bool hasHash)
    {
        var annotations = new JsonObject { [MetadataKeys.AppliedSpec] = manifest["spec"]!.ToJsonString() };
        if (hasHash)
            annotations[MetadataKeys.DesiredHash] = UnmanagedResources.DesiredOf(ToObject(manifest))!.Hash;
        var annotated = manifest.DeepClone().AsObject();
        annotated["metadata"]!["annotations"] = annotations;
        return annotated;
    }

    /// <summary>Each partition reserves 1 GiB.</summary>
    private static JsonObject TopicOf(string name, int partitions, string? topicName = null) =>
        Manifest(
            "KafkaTopic",
            name,
            $$"""
            {{Cluster}}, "topicName": "{{topicName ?? name}}", "partitions": {{partitions}}, "replicationFactor": 1,
            "config": {"retention.bytes": "536870912", "segment.bytes": "536870912", "cleanup.policy": "delete"}
            """
        );

    private static JsonObject Manifest(string kind, string name, string spec) =>
        new()
        {
            ["apiVersion"] = "gitopskafka.io/v1alpha1",
            ["kind"] = kind,
            ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "streaming" },
            ["spec"] = JsonNode.Parse($"{{{spec}}}"),
        };

    private static KubeObject ToObject(JsonObject manifest) =>
        KubeObject.Of(ResourceKinds.Get($"{manifest["kind"]}").Type, manifest);
}
