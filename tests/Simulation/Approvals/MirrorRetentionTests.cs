using GitOpsKafka.Core.Kinds.Mirrors;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>A new mirror shortens no retention in its target, which is the guarded cluster, by default.</summary>
public sealed class MirrorRetentionTests
{
    private const string MirrorFile = "kafka/mirror.yaml";
    private const string Sync = "  config: {sync.topic.configs.enabled: true}\n";

    private const string Servers = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: old, namespace: streaming}
        spec:
          version: 4.2.1
          brokers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}}
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaConnect
        metadata: {name: mover, namespace: streaming}
        spec:
          clusterRef: {name: main}
          userRef: {name: billing}
          restApi: {protection: networkPolicy}
          secrets: [{name: old-mirror}]

        """;

    private static readonly ResourceKey Mirror = ResourceKey.Of("KafkaMirror", "streaming", "old");

    [Theory]
    [InlineData("led*", true)]
    [InlineData("refunds", false)]
    public void Topic_sync_waits_if_it_selects_a_topic_that_the_target_has(string topics, bool waits) =>
        Run(async platform =>
        {
            await platform.CommitAsync("servers.yaml", Servers);

            await platform.CommitAsync(MirrorFile, MirrorOf(topics) + Sync);

            Assert.Equal(!waits, HasConnectors(platform));
            Assert.Equal(
                waits,
                platform.Platform.Events.Any(found =>
                    found is PlatformEvent.ChangeBlocked { Reason.Code: "ApprovalRequired" }
                )
            );

            await platform.CommitAsync(
                MirrorFile,
                WithApproval(MirrorOf(topics) + Sync, $"sync.topic.configs.enabled=true{Until}")
            );
            Assert.True(HasConnectors(platform));
        });

    [Fact]
    public void Topic_sync_waits_before_it_selects_a_further_topic_that_the_target_has() =>
        Run(async platform =>
        {
            await platform.CommitAsync("servers.yaml", Servers);
            await platform.CommitAsync(MirrorFile, MirrorOf("refunds") + Sync);

            await platform.CommitAsync(MirrorFile, MirrorOf("refunds, ledger") + Sync);

            Assert.Equal("ApprovalRequired", platform.BlockOf(Mirror)?.Code);
            Assert.Equal(1, platform.Find(Mirror)!.At("spec", "topics", "include")?.GetArrayLength());
        });

    [Theory]
    [InlineData(true)]
    [SoakData(false)]
    public void Mirror_waits_while_a_topic_would_inherit_a_shorter_retention(bool declaresTopic) =>
        Run(async platform =>
        {
            var brief = WithApproval(ClusterYaml.Replace("1209600000", Day), $"log.retention.ms={Day}{Until}");
            await platform.PushAsync(platform.Head.SetItem(ClusterFile, brief).Add("servers.yaml", Servers));
            await platform.WaitAsync(5);
            Assert.Null(platform.BlockOf(Cluster));
            var source = platform.Platform.Environment.Kafka.Cluster(ResourceKey.Of(Cluster.Kind, "streaming", "old"));
            source.Topics.Create("refunds", 2, 1, ImmutableDictionary<string, string>.Empty);

            await platform.CommitAsync(MirrorFile, MirrorOf("refunds"));
            await platform.WaitAsync(30);

            Assert.False(HasConnectors(platform));
            Assert.Contains(await platform.Platform.FindProblemsAsync(), problem =>
                problem.Contains("refunds is 1d in the target but 7d in the source")
            );

            await (
                declaresTopic
                    ? platform.CommitAsync("refunds.yaml", TopicYaml.Replace("ledger", "refunds"))
                    : platform.CommitAsync(MirrorFile, MirrorOf("refunds") + "  config: {use.defaults.from: target}\n")
            );
            await platform.WaitAsync(6);
            Assert.True(HasConnectors(platform));
        });

    [Theory]
    [InlineData("retention.ms", "-1")]
    [SoakData("retention.bytes", "-1")]
    public void Running_mirror_reports_a_copy_that_expires_earlier_until_a_manifest_decides(
        string key,
        string raised
    ) =>
        Run(async platform =>
        {
            await platform.CommitAsync("servers.yaml", Servers);
            var source = platform.Platform.Environment.Kafka.Cluster(ResourceKey.Of(Cluster.Kind, "streaming", "old"));
            var config = ImmutableDictionary<string, string>
                .Empty.Add("retention.ms", "172800000")
                .Add("retention.bytes", Day);
            source.Topics.Create("refunds", 2, 1, config).Partitions[0].Records.Append(10);
            await platform.CommitAsync(MirrorFile, MirrorOf("refunds"));
            Assert.Equal("AllRecordsCopied", CaughtUpReason(platform));

            source.Topics.AlterConfig("refunds", new Dictionary<string, string?> { [key] = raised });
            await platform.WaitAsync();

            Assert.Equal("RetentionTooShort", CaughtUpReason(platform));
            Assert.Single(platform.Platform.Events, found => found is PlatformEvent.GapDetected { Topic: "refunds" });

            var declared = TopicYaml.Replace("ledger", "refunds");
            await platform.CommitAsync("refunds.yaml", declared + "    retention.bytes: 1000000\n");
            Assert.Equal("RetentionTooShort", CaughtUpReason(platform));

            await platform.CommitAsync("refunds.yaml", declared + $"    retention.bytes: {Month}\n");
            Assert.Equal("AllRecordsCopied", CaughtUpReason(platform));
        });

    [Fact]
    public void Running_mirror_reports_a_size_limit_that_only_the_copy_inherits() =>
        Run(async platform =>
        {
            await platform.CommitAsync("servers.yaml", Servers);
            var source = platform.Platform.Environment.Kafka.Cluster(ResourceKey.Of(Cluster.Kind, "streaming", "old"));
            source
                .Topics.Create("refunds", 2, 1, ImmutableDictionary<string, string>.Empty)
                .Partitions[0]
                .Records.Append(10);
            await platform.CommitAsync(MirrorFile, MirrorOf("refunds"));
            Assert.Equal("AllRecordsCopied", CaughtUpReason(platform));

            platform.Platform.Environment.Kafka.Cluster(Cluster).Topics.DefaultRetentionBytes = "1000000";
            await platform.WaitAsync();

            Assert.Equal("RetentionTooShort", CaughtUpReason(platform));
        });

    private static string CaughtUpReason(GuardedPlatform platform) =>
        MirrorStatus.Read(platform.Find(Mirror)).Conditions.Single(condition => condition.Type == "CaughtUp").Reason;

    [Fact]
    public void Each_value_of_the_annotation_restarts_a_mirror_once() =>
        Run(async platform =>
        {
            await platform.CommitAsync("servers.yaml", Servers);
            await platform.CommitAsync(MirrorFile, MirrorOf("refunds"));

            foreach (var value in (string[])["monday", "tuesday", "monday"])
            {
                await platform.AnnotateAsync(Mirror, value, "gitopskafka.io/restart-for");
                await platform.WaitAsync();
            }

            var restarts = platform
                .Platform.Events.OfType<PlatformEvent.ChangeApplied>()
                .Where(applied => string.Join("; ", applied.Effects).Contains("restart the failed instance"));
            Assert.Equal(2, restarts.Count());
        });

    private static bool HasConnectors(GuardedPlatform platform) =>
        platform
            .Platform.Environment.Connects.Group(ResourceKey.Of("KafkaConnect", "streaming", "mover"))
            .Connectors.Count > 0;

    private static string MirrorOf(string topics) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaMirror
            metadata:
              name: old
              namespace: streaming
            spec:
              connectRef: {name: mover}
              sourceRef: {name: old}
              topics: {include: [{{topics}}]}

            """;
}
