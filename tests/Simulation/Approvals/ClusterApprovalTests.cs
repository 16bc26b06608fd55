using GitOpsKafka.Core.Operations;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>A change of a cluster waits for an approval if it would delete the records of any topic.</summary>
public sealed class ClusterApprovalTests
{
    private const string Required = "ApprovalRequired";

    [Theory]
    [SoakData("log.retention.ms: 3600000")]
    [InlineData("log.retention.hours: 1")]
    public void Lower_default_needs_nothing_if_only_empty_or_compacted_topics_inherit_it(string line) =>
        Run(async platform =>
        {
            var compacted = ImmutableDictionary<string, string>.Empty.Add("cleanup.policy", "compact");
            platform.Kafka.Topics.Create("accounts", 1, 3, compacted);
            await platform.ProduceAsync("accounts");
            await platform.CommitAsync("empty.yaml", InheritingTopicYaml);

            await platform.CommitAsync(ClusterFile, ClusterWith(line));
            await platform.WaitAsync(10);

            Assert.NotNull(platform.Find(Cluster)!.At("spec", "config", line.Split(':')[0]));
            Assert.Empty(platform.Records);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    [Fact]
    public void Default_that_kubectl_has_lowered_waits_when_it_is_committed() =>
        Run(async platform =>
        {
            await platform.CommitAsync(ClusterFile, ClusterWith("log.retention.hours: 720"));
            await platform.WaitAsync(10);
            await platform.AddInheritingTopicAsync();
            await platform.AnnotateAsync(Cluster, "true", MetadataKeys.Suspend);
            var patch = JsonNode.Parse("""{"spec": {"config": {"log.retention.hours": 336}}}""")!.AsObject();
            var api = platform.Platform.Environment.Kubernetes;
            await api.PatchAsync(ResourceKinds.ObjectOf(Cluster), patch, "kubectl", default);

            await platform.CommitAsync(ClusterFile, ClusterWith("log.retention.hours: 336"));
            await platform.AnnotateAsync(Cluster, null, MetadataKeys.Suspend);

            Assert.Equal(Required, platform.BlockOf(Cluster)?.Code);
            var files = await api.GetAsync(new(ResourceType.ConfigMaps, "streaming", "main-brokers-config"), default);
            Assert.Contains("log.retention.hours=720", $"{files!.At("data")}", StringComparison.Ordinal);
        });

    [Fact]
    public void New_external_cluster_turns_off_the_guard_only_with_an_approval_that_has_arrived() =>
        Run(async platform =>
        {
            const string External = """
                apiVersion: gitopskafka.io/v1alpha1
                kind: ExternalKafkaCluster
                metadata:
                  name: legacy
                  namespace: streaming
                spec: {connection: {bootstrapServers: 'kafka.test:9092'}, mode: Manage, allowDataLoss: true}
                """;
            var key = ResourceKey.Of("ExternalKafkaCluster", "streaming", "legacy");

            await platform.CommitAsync("legacy.yaml", External);
            Assert.Null(platform.Find(key));

            platform.Platform.Kill("reconciler");
            await platform.CommitAsync("legacy.yaml", WithApproval(External, "allowDataLoss=true until 2026-01-30"));
            Assert.Null(platform.Find(key));

            await platform.CommitAsync("legacy.yaml", WithApproval(External, $"allowDataLoss=true{Until}"));
            Assert.NotNull(platform.Find(key));
        });

    [Fact]
    public void Lower_default_waits_if_a_topic_with_records_inherits_it() =>
        Run(async platform =>
        {
            await platform.AddInheritingTopicAsync();
            var dropped = ClusterYaml[..ClusterYaml.IndexOf("  config:", StringComparison.Ordinal)];
            await platform.CommitAsync(ClusterFile, dropped);
            Assert.NotNull(platform.Find(Cluster)!.At("spec", "config", "log.retention.ms"));
            Assert.Matches(
                "14d → 7d.*the topics of the cluster have .* of records",
                platform.BlockOf(Cluster)!.Explanation
            );

            await platform.AnnotateAsync(Cluster, platform.SuggestionOf(Cluster));
            await platform.WaitAsync();

            Assert.Null(platform.Find(Cluster)!.At("spec", "config", "log.retention.ms"));
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    [Fact]
    public void Turning_off_the_guard_needs_an_approval_and_does_not_release_its_own_commit() =>
        Run(async platform =>
        {
            var throwaway = ClusterYaml + "  allowDataLoss: true\n";
            await platform.PushAsync(Original.SetItem(ClusterFile, throwaway).SetItem(TopicFile, TopicWith(Hour)));
            Assert.Equal((Month, Required), (platform.Retention, platform.BlockOf(Cluster)?.Code));

            await platform.CommitAsync(ClusterFile, WithApproval(throwaway, $"allowDataLoss=true{Until}"));
            Assert.Equal(Hour, platform.Retention);

            await platform.PushAsync(platform.Head.SetItem(ClusterFile, ClusterYaml).Remove(TopicFile));
            Assert.True(platform.HasTopic);
        });

    [Fact]
    public void Field_that_another_tool_adds_to_the_cluster_turns_off_nothing() =>
        Run(async platform =>
        {
            var patch = JsonNode.Parse("""{"spec": {"allowDataLoss": true}}""")!.AsObject();
            await platform.Platform.Environment.Kubernetes.PatchAsync(
                ResourceKinds.ObjectOf(Cluster),
                patch,
                "terraform",
                default
            );

            await platform.CommitAsync(TopicFile, TopicWith(Hour));

            Assert.Equal(Month, platform.Retention);
        });

    [Fact]
    public void New_cluster_waits_before_it_uses_existing_volumes() =>
        Run(async platform =>
        {
            await platform.Platform.CreateAsync(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-0-restored-brokers-0, namespace: streaming}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
                """
            );
            var key = ResourceKey.Of(Cluster.Kind, Cluster.Namespace, "restored");
            var restored = ClusterYaml.Replace("name: main", "name: restored", StringComparison.Ordinal);
            await platform.CommitAsync("restored.yaml", restored);
            Assert.Null(platform.Find(key));
            Assert.Contains(platform.Platform.Events, found =>
                found is PlatformEvent.ChangeFailed { Reason: Required }
            );

            await platform.CommitAsync("restored.yaml", WithApproval(restored, $"reuse-volumes{Until}"));

            Assert.NotNull(platform.Find(key));
        });

    [Theory]
    [SoakData("1209600000", "1209600000", true)]
    [InlineData("1209600000", Hour, false)]
    [InlineData("replicas: 4", "replicas: 3", false)]
    public void Cluster_outside_Git_returns_only_with_its_retention_and_its_brokers(
        string before,
        string after,
        bool returns
    ) =>
        Run(async platform =>
        {
            var key = ResourceKey.Of(Cluster.Kind, Cluster.Namespace, "manual");
            var manifest =
                ClusterYaml.Replace("name: main", "name: manual").Replace("replicas: 3", "replicas: 4")
                + "  controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}}\n";
            await ApplyAsync(platform, manifest);
            await platform.WaitAsync();
            await platform.Platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(key), null, default);
            await platform.WaitAsync();

            await ApplyAsync(platform, manifest.Replace(before, after));
            await platform.WaitAsync(10);

            Assert.Equal(returns, platform.Find(key)!.IsConditionTrue("Ready"));
            if (!returns)
                await platform.AnnotateAsync(key, platform.SuggestionOf(key));
            Assert.True(platform.Find(key)!.IsConditionTrue("Ready"));
        });

    private static Task<KubeObject> ApplyAsync(GuardedPlatform platform, string yaml)
    {
        var file = ManifestParser.Parse("cluster.yaml", Encoding.UTF8.GetBytes(yaml), ManifestLimits.Default);
        var environment = platform.Platform.Environment;
        var commit = environment.Repository.RevisionOf(environment.Repository.Head).Commit;
        var manifest = RevisionReader.Read(commit, [file]).Resources.Values.Single().Manifest;
        return environment.Kubernetes.ApplyAsync(manifest, new("kubectl"), default);
    }

    private static string ClusterWith(string line) =>
        ClusterYaml.Replace("log.retention.ms: 1209600000", line, StringComparison.Ordinal);
}
