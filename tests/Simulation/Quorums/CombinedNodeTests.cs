using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Simulation.Security;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Quorums;

/// <summary>Tests that combined nodes can be scaled and split. See decision 0081.</summary>
public sealed class CombinedNodeTests
{
    private static readonly ResourceKey Cluster = SecurityMonitor.Cluster;

    [Fact]
    public void Brokers_and_pools_join_and_leave_without_a_restart() => Run(Nodes(3), async (platform, monitor) =>
        {
            await CommitAsync(platform, Nodes(5, hasPool: true));

            Assert.Equal(3 + 3, monitor.Starts);
            Assert.Equal([0, 1, 2], monitor.Live.Status.Voters!);
            Assert.Equal(
                ["combined", "combined", "combined", "broker", "broker", "broker"],
                monitor.Live.Json.Items("status", "nodes").Select(node => node.GetProperty("role").GetString())
            );

            await CommitAsync(platform, Nodes(3));

            Assert.Equal(3 + 3, monitor.Starts);
            Assert.Equal([0, 1, 2], platform.Environment.Kafka.Cluster(Cluster).RegisteredBrokers().ToList());
        });

    [Fact]
    public void Single_node_grows_to_three_voters_and_shrinks_again() => Run(Nodes(1), async (platform, monitor) =>
        {
            foreach (var count in new[] { 3, 1, 3 })
            {
                await CommitAsync(platform, Nodes(count));
                Assert.Equal(Enumerable.Range(0, count), monitor.Live.Status.Voters!);
            }

            // Only the marker keeps the new nodes from electing a leader of their own.
            var config = (await platform.SnapshotAsync()).Get("kubernetes/ConfigMap/streaming/orders-brokers-config");
            Assert.Contains("formed-", config.Field("data").EnumerateObject().Select(file => file.Name[..7]));
        });

    [Theory]
    [InlineData(1, 1)]
    [SoakData(1, 3)]
    [InlineData(3, 3)]
    public void Controllers_take_over_the_quorum(int nodes, int controllers) =>
        Run(Nodes(nodes, hasPool: true), async (platform, monitor) =>
        {
            var (starts, kafka) = (monitor.Starts, platform.Environment.Kafka.Cluster(Cluster));
            var topics = kafka.TopicsOn(0);

            await CommitAsync(platform, Nodes(nodes, controllers, hasPool: true));

            Assert.Equal(Enumerable.Range(1000, controllers), monitor.Live.Status.Voters!);
            Assert.Contains("\nprocess.roles=broker\n", monitor.Files["orders-brokers-0"]);
            Assert.Equal(controllers + (2 * nodes) + 1, monitor.Starts - starts);
            Assert.Equal(topics.ToList(), kafka.TopicsOn(0).ToList());
            Assert.Equal(controllers == 1 ? 1 : 0, kafka.QuorumLosses);
        });

    [Theory]
    [SoakData(3)]
    [InlineData(6)]
    public void Revert_removes_the_controllers(int voters) => Run(Nodes(3), async (platform, monitor) =>
        {
            var before = await ListObjectsAsync(platform);
            await platform.PushAsync(new HistoryStep("split", Nodes(3, controllers: 3).ToFiles()));
            while (
                !(await ListObjectsAsync(platform)).Contains("kubernetes/Pod/streaming/orders-controllers-2")
                || monitor.Live.Status.Voters!.Length < voters
            )
                await platform.WaitAsync(TimeSpan.FromSeconds(1));

            await CommitAsync(platform, Nodes(3));

            Assert.Equal([0, 1, 2], monitor.Live.Status.Voters!);
            Assert.Equal(before, await ListObjectsAsync(platform));
            Assert.Equal(0, platform.Environment.Kafka.Cluster(Cluster).QuorumLosses);
        });

    [Fact]
    public void Suspended_split_stops_before_its_point_of_no_return() => Run(Nodes(3), async (platform, monitor) =>
        {
            await platform.PushAsync(new HistoryStep("split", Nodes(3, controllers: 3).ToFiles()));
            while (monitor.Starts < 3 + 3 + 1)
                await platform.WaitAsync(TimeSpan.FromSeconds(1));
            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, "true"));
            await platform.WaitAsync(TimeSpan.FromSeconds(5));
            await PushAsync(platform, Nodes(3));
            await platform.WaitAsync(TimeSpan.FromMinutes(20));
            Assert.Contains(monitor.Live.Status.Voters!, voter => voter < 3);

            await platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, null));
            await platform.WaitAsync(TimeSpan.FromMinutes(20));

            Assert.Equal([0, 1, 2], monitor.Live.Status.Voters!);
            Assert.Equal(0, platform.Environment.Kafka.Cluster(Cluster).QuorumLosses);
        });

    [Fact]
    public void One_commit_splits_the_nodes_and_removes_brokers() => Run(Nodes(3), async (platform, monitor) =>
        {
            await CommitAsync(platform, Nodes(5, hasPool: true));

            await CommitAsync(platform, Nodes(3, controllers: 3));

            Assert.Equal([1000, 1001, 1002], monitor.Live.Status.Voters!);
            Assert.Equal([0, 1, 2], platform.Environment.Kafka.Cluster(Cluster).RegisteredBrokers().ToList());
        });

    [Fact]
    public void Scale_in_can_be_reverted_before_a_vote_is_removed() => Run(Nodes(3), async (platform, monitor) =>
        {
            await platform.PushAsync(new HistoryStep("shrink", Nodes(1).ToFiles()));
            while (monitor.Live.Generation == 1)
                await platform.WaitAsync(TimeSpan.FromMilliseconds(10));

            await CommitAsync(platform, Nodes(3));

            Assert.Equal([0, 1, 2], monitor.Live.Status.Voters!);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void One_commit_splits_and_secures_the_nodes() => Run(Nodes(3), async (platform, monitor) =>
        {
            var manifests = Nodes(3, controllers: 3);
            var cluster = manifests.Get(Cluster);
            cluster["spec"]!["internalTls"] = true;
            cluster["spec"]!["authorization"] = new JsonObject();

            await CommitAsync(platform, manifests.With(cluster));

            Assert.Equal([1000, 1001, 1002], monitor.Live.Status.Voters!);
            Assert.False(monitor.Admits("stranger"));
            Assert.Equal(0, platform.Environment.Kafka.Cluster(Cluster).QuorumLosses);
        });

    private static ManifestSet Nodes(int count, int controllers = 0, bool hasPool = false)
    {
        var manifests = Baselines.Get("authenticated").Manifests;
        var cluster = manifests.Get(Cluster);
        var spec = cluster["spec"]!.AsObject();
        spec["internalTls"] = false;
        spec["config"] = new JsonObject
        {
            ["offsets.topic.replication.factor"] = 1,
            ["transaction.state.log.replication.factor"] = 1,
        };
        spec["brokers"]!["replicas"] = count;
        if (controllers > 0)
            spec["controllers"] = Role(controllers);
        if (hasPool)
        {
            var pool = Role(1);
            (pool["name"], pool["firstId"]) = ("extra", 50);
            spec["brokerPools"] = new JsonArray(pool);
        }

        return manifests.With(cluster);

        JsonObject Role(int replicas) =>
            new() { ["replicas"] = replicas, ["storage"] = spec["brokers"]!["storage"]!.DeepClone() };
    }

    private static void Run(ManifestSet first, Func<SimulatedPlatform, SecurityMonitor, Task> scenario) =>
        SimulatedPlatform.Run(1, async platform =>
        {
            var monitor = new SecurityMonitor(platform);
            await HistoryRunner.RecordAsync(new WrittenHistory("source").Commit(first).Build(), platform);
            await scenario(platform, monitor);
            Assert.Empty(monitor.Faults);
            Assert.Empty(platform.Events.OfType<PlatformEvent.DriftDetected>());
            return true;
        });

    private static Task<string> PushAsync(SimulatedPlatform platform, ManifestSet manifests) =>
        platform.PushAsync(new HistoryStep("change the nodes", manifests.ToFiles()));

    private static async Task CommitAsync(SimulatedPlatform platform, ManifestSet manifests)
    {
        await PushAsync(platform, manifests);
        Assert.True(await platform.SettleAsync(), "The platform did not come to rest.");
        var cluster = (await platform.SnapshotAsync()).Get(ObjectName.Of(Cluster));
        Assert.True(
            cluster.Condition("Ready").TextAt("status") == "True" && !cluster.HasCondition("Blocked"),
            $"{cluster.Field("status", "conditions")}"
        );
    }

    private static async Task<List<string>> ListObjectsAsync(SimulatedPlatform platform) =>
        [
            .. (await platform.SnapshotAsync()).Objects.Keys.Where(name =>
                ObjectName.Parse(name)
                    is { Scope: "streaming", Sort: not ("Event" or "KafkaOperation" or "ControllerRevision") }
            ),
        ];
}
