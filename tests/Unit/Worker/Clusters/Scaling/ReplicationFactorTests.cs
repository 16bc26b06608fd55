using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

/// <summary>Tests changes of a topic's replication factor in a cluster with <c>min.insync.replicas=2</c>.</summary>
public sealed class ReplicationFactorTests
{
    private static readonly DesiredResource Cluster = World.Cluster(4, config: """{"min.insync.replicas":2}""");

    private readonly SimulatedPlatform _platform = new();
    private readonly SimulatedBus _bus;

    public ReplicationFactorTests() => _bus = new SimulatedBus(_platform.Clock, new Random(1));

    [Theory]
    [InlineData(1, 3)]
    [InlineData(3, 1)]
    [InlineData(2, 3)]
    public void Every_partition_gets_the_desired_replication_factor(int from, int to) =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: from));

            var outcome = Assert.IsType<Outcome.Applied>(await ApplyAsync(World.Topic(replicas: to)));

            Assert.Contains($"change replication factor of topic orders.v1 to {to}", outcome.Effects);
            await AssertSettledAsync(to);
            var reportedMoves = _bus
                .Records.Select(record => record.Event)
                .OfType<PlatformEvent.ChangeProgressed>()
                .SelectMany(progress => progress.Moves ?? [])
                .ToList();
            Assert.Equal(6, reportedMoves.Count);
            Assert.All(reportedMoves, move => Assert.Equal((from, to), (move.From.Length, move.To.Length)));
        });

    [Fact]
    public void New_partitions_are_added_after_the_replication_factor_changes_and_use_the_new_factor() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: 1));

            Assert.IsType<Outcome.Applied>(await ApplyAsync(World.Topic(partitions: 9, replicas: 3)));

            await AssertSettledAsync(3, partitions: 9);
        });

    [Fact]
    public void Status_reports_the_progress_of_the_reassignment() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: 1));

            var change = ApplyAsync(World.Topic(replicas: 3));
            await _platform.WaitAsync(5);

            var ready = (await _platform.Api.GetAsync(World.Topic().Manifest.Key, default))!
                .At("status", "conditions")!
                .Value[0];
            Assert.Equal("Unknown", ready.GetProperty("status").GetString());
            Assert.Matches(
                @"^change replication factor of topic orders\.v1 to 3: \d of 6 partitions moved; .* left at .*/s, about .*; copying orders\.v1-\d",
                ready.GetProperty("message").GetString()
            );
            Assert.IsType<Outcome.Applied>(await change);
        });

    /// <summary>
    /// With more frequent writes, a worker that watches topics would wake itself and query Kafka for the replica
    /// placement several times a second.
    /// </summary>
    [Fact]
    public void Status_is_written_at_most_every_two_seconds() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: 1));
            var change = ApplyAsync(World.Topic(replicas: 3));

            var versions = new HashSet<string>();
            for (var tenth = 0; tenth < 100; tenth++)
            {
                await _platform.WaitAsync(0.1);
                versions.Add((await _platform.Api.GetAsync(World.Topic().Manifest.Key, default))!.ResourceVersion);
            }

            Assert.InRange(versions.Count, 3, 7);
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Changed_throttle_applies_to_reassignments_in_progress() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: 1));
            var change = ApplyAsync(World.Topic(replicas: 3));
            await _platform.WaitAsync(2);

            var limit = """{"spec": {"rebalance": {"throttleBytesPerSecond": "1Mi"} } }""";
            await _platform.Api.EditAsync(Cluster.Manifest.Key, limit);
            await _platform.WaitAsync(3);

            Assert.Equal(
                "1048576",
                _platform.OrdersCluster.SettingsOf(0).GetValueOrDefault(MoveThrottle.FollowerRate)?.PerBroker
            );
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Reverted_change_cancels_its_reassignments_and_leaves_the_topic_settled() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: 1));
            using var superseded = new CancellationTokenSource();
            var change = ApplyAsync(World.Topic(replicas: 3), superseded: superseded.Token);
            await _platform.WaitAsync(2);
#pragma warning disable VSTHRD103 // CancelAsync would leave the simulation's thread.
            superseded.Cancel();
#pragma warning restore VSTHRD103
            Assert.IsType<Outcome.Superseded>(await change);

            var startedAt = _platform.Clock.Elapsed;
            Assert.Contains(
                "cancel 6 obsolete reassignments",
                Assert.IsType<Outcome.Applied>(await ApplyAsync(World.Topic(replicas: 1))).Effects
            );

            await AssertSettledAsync(1);
            Assert.InRange(_platform.Clock.Elapsed - startedAt, TimeSpan.Zero, TimeSpan.FromSeconds(5));
        });

    [Fact]
    public void Throttled_manual_increase_of_the_factor_is_not_canceled_if_the_manifest_omits_the_factor() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(partitions: 1, replicas: 1));
            var broker = (await _platform.DescribeTopicAsync()).Partitions[0].Replicas[0];
            var throttle = new Dictionary<string, string?>
            {
                ["leader.replication.throttled.replicas"] = $"0:{broker}",
            };
            await _platform.Orders.AlterTopicConfigAsync("orders.v1", throttle, default);
            await _platform.Orders.ReassignAsync(
                [new PartitionPlacement(new PartitionId("orders.v1", 0), [broker, (broker + 1) % 4])],
                default
            );

            Assert.IsType<Outcome.Applied>(await ApplyAsync(WithoutFactor(World.Topic(partitions: 2))));

            Assert.All((await _platform.DescribeTopicAsync()).Partitions, partition =>
                Assert.Equal(2, partition.Replicas.Length)
            );
        });

    /// <summary>Kafka gives a new partition as many replicas as the first partition has at that moment.</summary>
    [Fact]
    public void New_partitions_wait_for_a_manual_reassignment_if_the_manifest_omits_the_factor() =>
        Run(async () =>
        {
            await CreateMovingTopicAsync();

            Assert.IsType<Outcome.Applied>(await ApplyAsync(WithoutFactor(World.Topic(partitions: 8))));

            var partitions = (await _platform.DescribeTopicAsync()).Partitions;
            Assert.Equal(Enumerable.Repeat(1, 8), partitions.Select(partition => partition.Replicas.Length));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Status_does_not_count_the_extra_replica_of_a_partition_that_moves_to_another_broker(bool setsFactor) =>
        Run(async () =>
        {
            await CreateMovingTopicAsync();
            var changed = World.Topic(replicas: 1, config: """{"retention.ms": 1000}""");

            Assert.IsType<Outcome.Applied>(await ApplyAsync(setsFactor ? changed : WithoutFactor(changed)));

            Assert.Equal(2, (await _platform.DescribeTopicAsync()).Partitions[0].Replicas.Length);
            var live = await _platform.Api.GetAsync(World.Topic().Manifest.Key, default);
            Assert.Equal(1, live!.At("status", "replicationFactor")!.Value.GetInt32());
        });

    /// <summary>An immediate, endless retry would flood both Kafka and Kubernetes with requests.</summary>
    [Fact]
    public void Cancellation_that_Kafka_rejects_is_retried_after_a_delay() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: 1));
            await _platform.Orders.ReassignAsync(
                [new PartitionPlacement(new PartitionId("orders.v1", 0), [0, 1, 2])],
                default
            );
            var kafka = new CancellationRejectingKafka(_platform.Kafka, _platform.Clock);

            Assert.Contains(
                "cancel 1 obsolete reassignment",
                Assert
                    .IsType<Outcome.Applied>(await ApplyAsync(World.Topic(replicas: 1), kafka, ChangeOperation.Restore))
                    .Effects
            );

            Assert.Equal(3, kafka.RejectionTimes.Distinct().Count());
            Assert.All((await _platform.DescribeTopicAsync()).Partitions, partition =>
                Assert.Single(partition.Replicas)
            );
        });

    /// <summary>
    /// A move must not raise the number of in-sync replicas that a write requires: producers with acks=all must not
    /// notice it.
    /// </summary>
    [Fact]
    public void Partitions_with_one_replica_accept_writes_while_they_move_to_another_broker() =>
        Run(async () =>
        {
            await ApplyAsync(World.Topic(replicas: 1));
            await _platform.Api.AnnotateAsync(Cluster.Manifest.Key, MetadataKeys.Rebalance, "drain=3");

            Assert.IsType<Outcome.Applied>(
                await ShortLivedWorker.ApplyAsync(
                    _platform,
                    Cluster,
                    (await ShortLivedWorker.PlanAsync(_platform, Cluster))!
                )
            );

            await AssertSettledAsync(1);
            Assert.DoesNotContain((await _platform.DescribeTopicAsync()).Partitions, partition =>
                partition.Replicas.Contains(3)
            );
        });

    private static DesiredResource WithoutFactor(DesiredResource topic)
    {
        var manifest = topic.Manifest.ToNode();
        manifest["spec"]!.AsObject().Remove("replicationFactor");
        return DesiredResource.FromManifest(KubeObject.Of(topic.Manifest.Key.Type, manifest));
    }

    /// <summary>Creates a topic with one replica, and begins to move its first partition without a throttle.</summary>
    private async Task CreateMovingTopicAsync()
    {
        await ApplyAsync(World.Topic(replicas: 1));
        var otherBroker = ((await _platform.DescribeTopicAsync()).Partitions[0].Replicas[0] + 1) % 4;
        await _platform.Orders.ReassignAsync(
            [new PartitionPlacement(new PartitionId("orders.v1", 0), [otherBroker])],
            default
        );
    }

    private void Run(Func<Task> test) =>
        _platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(_platform, Cluster));
            await test();
        });

    private async Task<Outcome> ApplyAsync(
        DesiredResource topic,
        IKafkaAdminProvider? kafka = null,
        ChangeOperation operation = ChangeOperation.Update,
        CancellationToken superseded = default
    )
    {
        await using var services = _platform
            .WorkerServices(kafka: kafka)
            .AddSingleton<IEventPublisher>(_bus)
            .BuildServiceProvider();
        return await services.ApplyAsync(ChangeRequests.Of(topic, operation: operation), topic, superseded);
    }

    /// <summary>
    /// Asserts that all replicas exist and are in sync, that the throttle is removed, and that Kafka rejected no write.
    /// </summary>
    private async Task AssertSettledAsync(int replicas, int partitions = 6)
    {
        var topic = await _platform.DescribeTopicAsync();
        Assert.Equal(partitions, topic.Partitions.Length);
        Assert.All(topic.Partitions, partition =>
            Assert.Equal((replicas, replicas), (partition.Replicas.Length, partition.InSyncReplicas.Length))
        );
        Assert.Empty(topic.Config);
        Assert.All(Enumerable.Range(0, 4), broker =>
            Assert.Null(
                _platform.OrdersCluster.SettingsOf(broker).GetValueOrDefault(MoveThrottle.FollowerRate)?.PerBroker
            )
        );
        Assert.Equal(0, _platform.Kafka.UnavailableWrites);
    }
}
