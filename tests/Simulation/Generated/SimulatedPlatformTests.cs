using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Tests that the simulated platform shows what the oracles rely on. They cannot find what it hides.</summary>
public sealed class SimulatedPlatformTests
{
    private const string Orders = "kafka/kafka.test/topic/legacy.orders";

    private static readonly string Cluster = Manifest(
        "KafkaCluster/streaming/orders",
        "version: 4.2.1, controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 1Gi}]}}, "
            + $"brokers: {{replicas: 1, storage: {{ephemeral: true}}}}, {OpenCluster.Fields}"
    );

    private static readonly string External = Manifest(
        "ExternalKafkaCluster/streaming/legacy",
        "connection: {bootstrapServers: 'kafka.test:9092'}, mode: Manage"
    );

    [Theory]
    [InlineData("retention.ms: '-1'", 300, "safe")]
    [InlineData("retention.ms: '3600000'", 0, "data loss")]
    [InlineData("retention.ms: '-1', cleanup.policy: compact", 30, "data loss")]
    public void Configuration_of_a_topic_decides_which_records_remain(string config, int records, string risk) =>
        Run(async platform =>
        {
            await CommitAsync(platform, External, ExternalTopic("retention.ms: '-1'"));

            var preview = await platform.PlanAsync(FilesOf(External, ExternalTopic(config)));
            await CommitAsync(platform, External, ExternalTopic(config));
            if (risk != "safe")
            {
                var topic = ResourceKey.Parse("KafkaTopic/streaming/legacy.orders");
                await SimulatedApprover.ApproveAsync(platform.Environment.Kubernetes, topic);
                await platform.WaitAsync(TimeSpan.FromMinutes(5));
            }

            Assert.Equal(risk, preview.Risk);
            Assert.Equal(records, (await platform.SnapshotAsync()).Get(Orders).Number("records"));
            Assert.Equal(records < 300, platform.Writes.Any(write => write is { Target: Orders, HadEffect: true }));
        });

    [Fact]
    public void Outage_of_an_external_host_is_reported_until_it_ends() =>
        Run(async platform =>
        {
            await CommitAsync(platform, External, ExternalTopic("retention.ms: '-1'"));

            await CauseAsync(platform, new Incident.ServerAvailability(ExternalHosts.Kafka, IsAvailable: false));
            Assert.Contains("BrokerUnreachable", string.Concat(await platform.FindProblemsAsync()));

            await CauseAsync(platform, new Incident.ServerAvailability(ExternalHosts.Kafka, IsAvailable: true));
            Assert.Empty(await platform.FindProblemsAsync());
        });

    [Fact]
    public void Deleted_namespace_is_reported_until_it_is_created_again() =>
        Run(async platform =>
        {
            await CommitAsync(platform, External);

            await CauseAsync(platform, new Incident.NamespaceDeleted("streaming"));
            Assert.Contains("namespace streaming does not exist", string.Concat(await platform.FindProblemsAsync()));

            await CauseAsync(platform, new Incident.NamespaceCreated("streaming"));
            await CommitAsync(platform, External);
            Assert.Empty(await platform.FindProblemsAsync());
        });

    [Fact]
    public void Controller_that_lost_its_disk_is_replaced_as_a_voter() =>
        Run(async platform =>
        {
            await CommitAsync(platform, Cluster);
            var earlier = platform.Writes.Count;

            await CauseAsync(platform, new Incident.DiskLost("streaming", "orders-controllers-1"));

            var writes = platform.Writes.Skip(earlier).Where(write => write.Target == "kafka/streaming.orders/cluster");
            Assert.Equal(["remove-voter", "add-voter"], writes.Select(write => write.Detail));
            Assert.Empty(await platform.FindProblemsAsync());
        });

    [Fact]
    public void Mirror_copies_the_records_and_catches_up() =>
        Run(async platform =>
        {
            await CommitAsync(platform, Baselines.Get("mirror").Manifests.ToFiles());

            var snapshot = await platform.SnapshotAsync();
            var copies = snapshot.Under("kafka/").Where(topic => topic.Value.Field("isMirrored").Exists());
            Assert.Contains(copies, copy => copy.Value.Number("records") == 300);
            Assert.True(snapshot.Get("kubernetes/KafkaMirror/streaming/copy").HasCondition("CaughtUp"));
        });

    [Fact]
    public void Same_seed_gives_the_same_writes()
    {
        Assert.Equal(Record(), Record());

        static List<PlatformWrite> Record() => SimulatedPlatform.Run(7, async platform =>
            {
                await CommitAsync(platform, Cluster, External, ExternalTopic("retention.ms: '3600000'"));
                return platform.Writes.ToList();
            });
    }

    private static string Manifest(string resource, string spec)
    {
        var key = ResourceKey.Parse(resource);
        return $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{key.Kind}}
            metadata: {name: {{key.Name}}, namespace: {{key.Namespace}} }
            spec: { {{spec}} }

            """;
    }

    private static string ExternalTopic(string config) =>
        Manifest(
            "KafkaTopic/streaming/legacy.orders",
            "clusterRef: {kind: ExternalKafkaCluster, name: legacy}, partitions: 3, replicationFactor: 1, "
                + $"config: {{{config}}}"
        );

    private static ImmutableSortedDictionary<string, string> FilesOf(params string[] manifests) =>
        manifests.Index().ToImmutableSortedDictionary(file => $"{file.Index}.yaml", file => file.Item);

    private static Task CommitAsync(SimulatedPlatform platform, params string[] manifests) =>
        CommitAsync(platform, FilesOf(manifests));

    private static async Task CommitAsync(SimulatedPlatform platform, ImmutableSortedDictionary<string, string> files)
    {
        Assert.Empty((await platform.PlanAsync(files)).Rejections);
        await platform.PushAsync(new HistoryStep("change", files));
        Assert.True(await platform.SettleAsync());
    }

    private static async Task CauseAsync(SimulatedPlatform platform, Incident incident)
    {
        await platform.CauseAsync(incident);
        Assert.True(await platform.SettleAsync());
    }

    private static void Run(Func<SimulatedPlatform, Task> scenario) =>
        Assert.Empty(SimulatedPlatform.Run(1, async platform =>
            {
                await scenario(platform);
                return platform.Violations;
            }));
}
