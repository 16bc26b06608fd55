using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Applying;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

/// <summary>A cluster with a topic on a simulated platform. The real services of a worker scale its brokers.</summary>
internal sealed class ScalingFixture
{
    private static readonly Dictionary<string, string> TwoInSyncReplicas = new(StringComparer.Ordinal)
    {
        ["min.insync.replicas"] = "2",
    };

    public ScalingFixture() => Bus = new SimulatedBus(Platform.Clock, new Random(1));

    public SimulatedPlatform Platform { get; } = new();

    /// <summary>The event bus to which the workers publish.</summary>
    public SimulatedBus Bus { get; }

    /// <summary>The progress messages that were reported for the status, in order.</summary>
    public List<string> ReportedSteps { get; } = [];

    /// <summary>The size of the brokers' volumes in the next change.</summary>
    public string VolumeSize { get; set; } = "1Gi";

    /// <summary>Called before each write to Kubernetes or Kafka.</summary>
    public Action<string>? BeforeWrite { get; set; }

    /// <summary>Called after each write to Kubernetes or Kafka.</summary>
    public Action<string>? AfterWrite { get; set; }

    /// <summary>
    /// Runs the test on a cluster with an internal topic and a topic that has 6 partitions of 3 replicas.
    /// </summary>
    public void Run(int brokers, Func<Task> test) =>
        Platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ScaleAsync(brokers));
            await Platform.Orders.CreateTopicAsync("orders.v1", 6, 3, TwoInSyncReplicas, default);
            await Platform.Orders.CreateTopicAsync(
                "__consumer_offsets",
                4,
                Math.Min(3, brokers),
                TwoInSyncReplicas,
                default
            );
            await test();
        });

    public async Task<Outcome> ScaleAsync(
        int brokers,
        string rebalance = "{}",
        string image = "apache/kafka:4.2.1",
        CancellationToken superseded = default
    )
    {
        var desired = World.ClusterOf(
            $$"""
            "version": "4.2.1", "image": "{{image}}", "controllers": {"replicas": 1}, "brokers": {"replicas": {{brokers}}, "storage": {"reclaimPolicy": "Delete", "volumes": [{"id": 0, "size": "{{VolumeSize}}"}]} }, "rebalance": {{rebalance}}
            """
        );
        await using var worker = TestWorkerServices
            .Create(
                new InterceptingKubernetesApi(Platform.Api, BeforeWrite, AfterWrite),
                new InterceptingKafka(Platform.Kafka, BeforeWrite, AfterWrite),
                Platform.Clock
            )
            .AddSingleton<IEventPublisher>(Bus)
            .BuildServiceProvider();
        var tracker = worker.GetRequiredService<WorkTracker>();
        tracker.Changed += _ => ReportedSteps.Add(tracker.Get(desired.Key)?.Step ?? "");
        return await worker.ApplyAsync(ChangeRequests.Of(desired), desired, superseded);
    }

    /// <summary>
    /// Asserts that exactly the expected brokers are registered and hold replicas, that no reassignment is in progress,
    /// and that no throttle or scaling record remains.
    /// </summary>
    public async Task AssertSettledAsync(int brokers)
    {
        var view = await Platform.Orders.DescribePlacementAsync(default);
        var brokerIds = Enumerable.Range(0, brokers).ToArray();
        Assert.Equal<int>(brokerIds, view.Cluster.Brokers.Select(broker => broker.Id));
        Assert.Equal<int>(brokerIds, view.Partitions.SelectMany(partition => partition.Replicas).Distinct().Order());
        Assert.Equal<int>(brokerIds, Platform.OrdersCluster.RegisteredBrokers());
        Assert.Empty(view.Reassignments);
        Assert.Equal(
            brokers,
            (await Platform.Api.ListAsync(ResourceType.PersistentVolumeClaims, "streaming", null, default)).Items.Length
        );
        Assert.DoesNotContain((await DescribeTopicsAsync()).SelectMany(topic => topic.Config.Keys), name =>
            name.Contains("throttled", StringComparison.Ordinal)
        );
        Assert.All(brokerIds, broker =>
            Assert.Null(
                Platform.OrdersCluster.SettingsOf(broker).GetValueOrDefault(MoveThrottle.FollowerRate)?.PerBroker
            )
        );
        Assert.Null(
            ScalingRecord.Of(await Platform.Api.GetAsync(ResourceKinds.ObjectOf(World.OrdersCluster), default))
        );
        Assert.Equal(0, Platform.Kafka.UnavailableWrites);
    }

    public async Task<ImmutableArray<TopicView>> DescribeTopicsAsync() =>
        [.. (await Platform.Orders.DescribeTopicsAsync(["orders.v1", "__consumer_offsets", "late"], default)).Values];
}
