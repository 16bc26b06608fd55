using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

public sealed class RebalanceTests
{
    private static readonly DesiredResource Cluster = World.Cluster(4);

    [Fact]
    public void Worker_drains_the_annotated_broker_and_removes_the_annotation() =>
        Run(async platform =>
        {
            Assert.Contains(await GetReplicaBrokersAsync(platform), broker => broker == 3);
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "drain=3");

            var outcome = Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, platform.Kafka));

            Assert.Equal("move partitions off broker 3", Assert.Single(outcome.Effects));
            Assert.DoesNotContain(await GetReplicaBrokersAsync(platform), broker => broker == 3);
            Assert.Null(await GetRebalanceRequestAsync(platform));
            Assert.Null(await ShortLivedWorker.PlanAsync(platform, Cluster));
        });

    [Fact]
    public void Busiest_partitions_get_different_leaders() =>
        Run(async platform =>
        {
            var kafka = new WriteLoadKafka(platform.Kafka, platform.Clock);
            kafka.StartWriting(0, 4);
            Assert.Single(await GetLeadersAsync(platform, 0, 4));
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "all");

            var outcome = Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, kafka));

            Assert.Equal("move partitions between brokers", Assert.Single(outcome.Effects));
            Assert.Equal(2, (await GetLeadersAsync(platform, 0, 4)).Count);
            Assert.Null(await GetRebalanceRequestAsync(platform));
        });

    [Fact]
    public void Each_rebalance_request_measures_the_write_rates_again() =>
        Run(async platform =>
        {
            var kafka = new WriteLoadKafka(platform.Kafka, platform.Clock);
            kafka.StartWriting(0, 4);
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Paused, "true");
            await AnnotateAsync(
                platform,
                new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0"),
                NodeAnnotations.RestartReason,
                "a look at the heap"
            );
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "all");
            var change = ApplyAsync(platform, kafka);
            await platform.WaitAsync(60);
            Assert.Equal(2, (await GetLeadersAsync(platform, 0, 4)).Count);
            Assert.Single(await GetLeadersAsync(platform, 1, 5));

            kafka.StartWriting(1, 5);
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "all:again");
            await platform.WaitAsync(60);

            Assert.False(change.IsCompleted);
            Assert.Null(await GetRebalanceRequestAsync(platform));
            Assert.Equal(2, (await GetLeadersAsync(platform, 1, 5)).Count);
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Paused, "over");
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Reassignments_of_another_worker_are_throttled_while_write_rates_are_measured() =>
        Run(async platform =>
        {
            await platform.Orders.AlterBrokerConfigAsync(
                0,
                new Dictionary<string, string?> { [MoveThrottle.FollowerRate] = "6000000" },
                default
            );
            await platform.Orders.AlterTopicConfigAsync(
                "orders.v1",
                new Dictionary<string, string?> { [MoveThrottle.FollowerReplicas] = "1:0" },
                default
            );
            await platform.Orders.ReassignAsync(
                [new PartitionPlacement(new PartitionId("orders.v1", 1), [1, 2, 0])],
                default
            );
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "all");

            var change = ApplyAsync(platform, platform.Kafka);
            await platform.WaitAsync(5);

            Assert.Contains(
                MoveThrottle.LeaderReplicas,
                (await platform.Orders.DescribeTopicsAsync(["orders.v1"], default))["orders.v1"].Config.Keys
            );
            Assert.IsType<Outcome.Unchanged>(await change);
        });

    [Fact]
    public void Cancellation_that_Kafka_rejects_is_retried_and_listed_only_when_it_succeeds() =>
        Run(async platform =>
        {
            await platform.Orders.ReassignAsync(
                [new PartitionPlacement(new PartitionId("orders.v1", 5), [1, 2, 0])],
                default
            );
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "drain=0");
            var kafka = new CancellationRejectingKafka(platform.Kafka, platform.Clock);

            var outcome = Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, kafka));

            Assert.Equal(3, kafka.RejectionTimes.Count);
            Assert.Single(outcome.Effects, effect => effect == "cancel 1 obsolete reassignment");
            Assert.DoesNotContain(await GetReplicaBrokersAsync(platform), broker => broker == 0);
        });

    [Fact]
    public void Many_leader_changes_use_one_reassignment_and_several_progress_events() =>
        Run(async platform =>
        {
            await platform.Orders.CreateTopicAsync("clicks", 240, 3, new Dictionary<string, string>(), default);
            var onBrokerZero = (await platform.Orders.DescribePlacementAsync(default)).Partitions.Where(placed =>
                placed.Partition.Topic == "clicks" && placed.Replicas.Contains(0)
            );
            await platform.Orders.ReassignAsync(
                [.. onBrokerZero.Select(placed => placed with { Replicas = [0, .. placed.Replicas.Remove(0)] })],
                default
            );
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "all");
            var (writes, bus) = (new List<string>(), new SimulatedBus(platform.Clock, new Random(1)));

            Assert.IsType<Outcome.Applied>(
                await ApplyAsync(platform, new InterceptingKafka(platform.Kafka, writes.Add), bus)
            );

            Assert.Single(writes, write => write == "reassign");
            var progressEvents = bus
                .Records.Select(record => record.Event)
                .OfType<PlatformEvent.ChangeProgressed>()
                .ToList();
            var leaders = progressEvents.Sum(progress => progress.Moves!.Value.Length);
            Assert.InRange(leaders, 101, 240);
            Assert.All(progressEvents, progress => Assert.InRange(progress.Moves!.Value.Length, 1, 100));
            Assert.All(progressEvents, progress => Assert.Equal((leaders, leaders), (progress.Done, progress.Total)));
        });

    [Fact]
    public void Rebalance_requested_while_the_previous_one_finishes_is_not_lost() =>
        Run(async platform =>
        {
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "drain=3");

            Assert.IsType<Outcome.Applied>(
                await ApplyAsync(
                    platform,
                    new InterceptingKafka(platform.Kafka, null, write =>
                        RequestRebalanceOn(write, "elect-leaders", platform, "drain=2")
                    )
                )
            );

            Assert.Equal("drain=2", await GetRebalanceRequestAsync(platform));
        });

    [Fact]
    public void Replicas_move_while_the_rolling_restart_is_paused() =>
        Run(async platform =>
        {
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Paused, "true");
            await AnnotateAsync(
                platform,
                new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0"),
                NodeAnnotations.RestartReason,
                "a look at the heap"
            );
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "drain=3");

            var change = ApplyAsync(platform, platform.Kafka);
            await platform.WaitAsync(300);

            Assert.False(change.IsCompleted);
            Assert.Null(await GetRebalanceRequestAsync(platform));
            Assert.DoesNotContain(await GetReplicaBrokersAsync(platform), broker => broker == 3);
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Paused, "over");
            Assert.IsType<Outcome.Applied>(await change);
        });

    /// <summary>
    /// Otherwise the cluster would stay stalled forever, even after the rebalance request is removed.
    /// </summary>
    [Fact]
    public void Reassignment_that_Kafka_rejects_is_retried() =>
        Run(async platform =>
        {
            await AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, "drain=3");

            var failed = Assert.IsType<Outcome.Failed>(
                await ApplyAsync(platform, new InterceptingKafka(platform.Kafka, write => RejectOn(write, "reassign")))
            );

            Assert.True(failed.IsRetried);
            Assert.Contains("not authorized", failed.Message, StringComparison.Ordinal);
        });

    /// <summary>Runs the test on a simulated platform with the cluster and one topic.</summary>
    private static void Run(Func<SimulatedPlatform, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(
                await ShortLivedWorker.ApplyAsync(platform, platform.Api, platform.Kafka, Cluster)
            );
            await platform.Orders.CreateTopicAsync("orders.v1", 8, 3, new Dictionary<string, string>(), default);
            await test(platform);
        });
    }

    /// <summary>Applies the change that the reconciler would request.</summary>
    private static async Task<Outcome> ApplyAsync(
        SimulatedPlatform platform,
        IKafkaAdminProvider kafka,
        IEventPublisher? bus = null
    ) =>
        await ShortLivedWorker.ApplyAsync(
            platform,
            platform.Api,
            kafka,
            Cluster,
            (await ShortLivedWorker.PlanAsync(platform, Cluster))!,
            bus
        );

    private static Task<KubeObject> AnnotateAsync(
        SimulatedPlatform platform,
        ObjectKey key,
        string annotation,
        string value
    ) =>
        platform.Api.PatchAsync(
            key,
            new JsonObject
            {
                ["metadata"] = new JsonObject { ["annotations"] = new JsonObject { [annotation] = value } },
            },
            "kubectl-annotate",
            default
        );

    private static async Task<string?> GetRebalanceRequestAsync(SimulatedPlatform platform) =>
        (await platform.Api.GetAsync(Cluster.Manifest.Key, default))!.Annotation(MetadataKeys.Rebalance);

    private static async Task<IEnumerable<int>> GetReplicaBrokersAsync(SimulatedPlatform platform) =>
        (await platform.Orders.DescribePlacementAsync(default)).Partitions.SelectMany(partition => partition.Replicas);

    private static async Task<HashSet<int?>> GetLeadersAsync(SimulatedPlatform platform, params int[] partitions) =>
        [
            .. (await platform.Orders.DescribeTopicsAsync(["orders.v1"], default))["orders.v1"]
                .Partitions.Where(partition => partitions.Contains(partition.Id))
                .Select(partition => partition.Leader),
        ];

    private static void RequestRebalanceOn(string write, string trigger, SimulatedPlatform platform, string request)
    {
        // The call completes synchronously, because the simulated API server never waits.
        if (write == trigger)
            _ = AnnotateAsync(platform, Cluster.Manifest.Key, MetadataKeys.Rebalance, request);
    }

    private static void RejectOn(string write, string rejected)
    {
        if (write == rejected)
            throw new ServerApiException(isRejection: true, "not authorized");
    }
}
