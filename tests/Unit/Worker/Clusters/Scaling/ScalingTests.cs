using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

public sealed class ScalingTests
{
    private readonly ScalingFixture _cluster = new();

    [Fact]
    public void Brokers_are_removed_only_after_their_replicas_have_moved() => _cluster.Run(5, async () =>
        {
            var writes = new List<string>();
            _cluster.BeforeWrite = writes.Add;

            var outcome = Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(3));

            await _cluster.AssertSettledAsync(3);
            Assert.Contains("move partitions off brokers 3, 4", outcome.Effects);
            Assert.Equal("remove brokers 3, 4", outcome.Effects[^1]);
            Assert.True(writes.LastIndexOf("reassign") < writes.IndexOf("apply StatefulSet/streaming/orders-brokers"));
            Assert.Contains(_cluster.ReportedSteps, step =>
                step.StartsWith("move partitions off brokers 3, 4: 0 of ", StringComparison.Ordinal)
            );
            Assert.Contains(_cluster.ReportedSteps, step =>
                step.Contains(" left at ", StringComparison.Ordinal)
                && step.Contains("; copying ", StringComparison.Ordinal)
            );
        });

    [Fact]
    public void New_brokers_get_their_share_of_replicas() => _cluster.Run(3, async () =>
        {
            Assert.Contains(
                "move partitions onto brokers 3, 4",
                Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(5)).Effects
            );

            await _cluster.AssertSettledAsync(5);
            Assert.All(await _cluster.DescribeTopicsAsync(), topic =>
                Assert.All(topic.Partitions, partition => Assert.Equal(partition.Replicas[0], partition.Leader))
            );
        });

    [Fact]
    public void New_brokers_get_their_share_of_replicas_while_the_rolling_restart_is_paused() =>
        _cluster.Run(3, async () =>
        {
            var cluster = ResourceKinds.ObjectOf(World.OrdersCluster);
            await _cluster.Platform.Api.AnnotateAsync(cluster, MetadataKeys.Paused, "true");
            await _cluster.Platform.Api.AnnotateAsync(
                new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0"),
                NodeAnnotations.RestartReason,
                "a look at the heap"
            );

            var change = _cluster.ScaleAsync(4);
            await _cluster.Platform.WaitAsync(300);

            Assert.False(change.IsCompleted);
            Assert.Contains((await _cluster.Platform.Orders.DescribePlacementAsync(default)).Partitions, partition =>
                partition.Replicas.Contains(3)
            );
            await _cluster.Platform.Api.AnnotateAsync(cluster, MetadataKeys.Paused, "over");
            Assert.IsType<Outcome.Applied>(await change);
            await _cluster.AssertSettledAsync(4);
        });

    [Fact]
    public void New_brokers_stay_empty_when_onScaleOut_is_Manual() => _cluster.Run(3, async () =>
        {
            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(4, """{"onScaleOut": "Manual"}"""));

            Assert.DoesNotContain(
                (await _cluster.Platform.Orders.DescribePlacementAsync(default)).Partitions,
                partition => partition.Replicas.Contains(3)
            );
        });

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(4, 3)]
    [InlineData(3, 4)]
    public void Next_worker_finishes_scaling_after_a_crash_after_any_write(int from, int to) =>
        AssertScalingSurvivesEachCrash(from, to, crashAfterWrite: true);

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(4, 3)]
    [InlineData(3, 4)]
    public void Next_worker_finishes_scaling_after_a_crash_before_any_write(int from, int to) =>
        AssertScalingSurvivesEachCrash(from, to, crashAfterWrite: false);

    private static void AssertScalingSurvivesEachCrash(int from, int to, bool crashAfterWrite)
    {
        var crashes = 0;
        for (var crashAt = 1; crashes == crashAt - 1; crashAt++)
        {
            var cluster = new ScalingFixture();
            cluster.Run(from, async () =>
            {
                var writes = 0;
                void Crash(string write)
                {
                    if (++writes == crashAt)
                        throw new SimulatedCrashException(write);
                }

                cluster.BeforeWrite = crashAfterWrite ? null : Crash;
                cluster.AfterWrite = crashAfterWrite ? Crash : null;
                try
                {
                    await cluster.ScaleAsync(to);
                }
                catch (SimulatedCrashException)
                {
                    crashes++;
                    (cluster.BeforeWrite, cluster.AfterWrite) = (null, null);
                    // Wait long enough for the controllers and brokers to react to the partial change.
                    await cluster.Platform.WaitAsync(60);
                    Assert.IsType<Outcome.Applied>(await cluster.ScaleAsync(to));
                }

                await cluster.AssertSettledAsync(to);
            });
        }

        Assert.InRange(crashes, 8, 100);
    }

    [Theory]
    [InlineData(5)]
    [InlineData(4)]
    [InlineData(3)]
    public void Scaling_that_is_superseded_midway_settles_at_the_new_broker_count(int finalBrokers) =>
        _cluster.Run(5, async () =>
        {
            using var superseded = new CancellationTokenSource();
            _cluster.AfterWrite = write => CancelOn(write, "reassign", superseded);
            Assert.IsType<Outcome.Superseded>(await _cluster.ScaleAsync(3, superseded: superseded.Token));
            _cluster.AfterWrite = null;

            Assert.IsType<Outcome.Applied>(
                await _cluster.ScaleAsync(finalBrokers, """{"throttleBytesPerSecond": "20Mi"}""")
            );

            await _cluster.AssertSettledAsync(finalBrokers);
        });

    [Fact]
    public void Topic_created_on_a_broker_just_before_its_removal_is_not_lost() => _cluster.Run(4, async () =>
        {
            _cluster.BeforeWrite = write => CreateTopicOn(write, "apply StatefulSet/streaming/orders-brokers");

            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(3));

            await _cluster.AssertSettledAsync(3);
            Assert.Equal(
                4,
                (await _cluster.DescribeTopicsAsync()).Single(topic => topic.Name == "late").Partitions.Length
            );
        });

    [Fact]
    public void Topic_that_does_not_fit_the_remaining_brokers_blocks_scaling_in_and_is_reported() =>
        _cluster.Run(3, async () =>
        {
            var outcome = Assert.IsType<Outcome.Failed>(await _cluster.ScaleAsync(2));

            Assert.Equal("BrokersCannotBeDrained", outcome.Reason);
            Assert.Contains(
                "orders.v1: replication factor 3 exceeds the 2 brokers that remain",
                outcome.Message,
                StringComparison.Ordinal
            );
            Assert.Equal(
                3,
                (await _cluster.Platform.Api.GetAsync(ResourceKinds.ObjectOf(World.OrdersCluster), default))!
                    .At("spec", "brokers", "replicas")!
                    .Value.GetInt32()
            );
        });

    [Fact]
    public void Broker_on_a_lost_node_is_removed_before_the_rolling_restart_reaches_it() => _cluster.Run(5, async () =>
        {
            _cluster.Platform.Nodes.FailNode(new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-4"));

            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(4, image: "better"));

            Assert.Equal(Enumerable.Range(0, 4), _cluster.Platform.OrdersCluster.RegisteredBrokers());
            Assert.Equal(0, _cluster.Platform.Kafka.UnavailableWrites);
        });

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public void Lost_broker_is_drained_with_or_without_a_scale_out(int brokers) => _cluster.Run(brokers, async () =>
        {
            _cluster.Platform.Nodes.FailNode(new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-1"));
            var change = _cluster.ScaleAsync(4);
            await _cluster.Platform.WaitAsync(30);
            await RequestDrainOfBrokerOneAsync();

            await _cluster.Platform.WaitAsync(270);

            Assert.All((await _cluster.DescribeTopicsAsync()).SelectMany(topic => topic.Partitions), partition =>
                Assert.Equal([0, 2, 3], partition.InSyncReplicas.Order())
            );
            _cluster.Platform.Nodes.RestoreNode(new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-1"));
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Expansion_that_waits_for_a_lost_machine_delays_neither_the_scale_out_nor_the_drain() =>
        _cluster.Run(3, async () =>
        {
            var lost = new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-1");
            _cluster.Platform.Nodes.FailNode(lost);
            _cluster.VolumeSize = "2Gi";
            var change = _cluster.ScaleAsync(4);
            await _cluster.Platform.WaitAsync(30);
            await RequestDrainOfBrokerOneAsync();

            await _cluster.Platform.WaitAsync(270);

            Assert.All((await _cluster.DescribeTopicsAsync()).SelectMany(topic => topic.Partitions), partition =>
                Assert.Equal([0, 2, 3], partition.InSyncReplicas.Order())
            );
            Assert.Equal(["2Gi", "1Gi", "2Gi", "2Gi"], await ListCapacitiesAsync());
            _cluster.Platform.Nodes.RestoreNode(lost);
            Assert.Contains(Assert.IsType<Outcome.Applied>(await change).Effects, effect =>
                effect.StartsWith("replace StatefulSet", StringComparison.Ordinal)
            );
            Assert.Equal(["2Gi", "2Gi", "2Gi", "2Gi"], await ListCapacitiesAsync());

            async Task<IEnumerable<string?>> ListCapacitiesAsync() =>
                (
                    await _cluster.Platform.Api.ListAsync(ResourceType.PersistentVolumeClaims, null, null, default)
                ).Items.Select(pvc => pvc.At("status", "capacity", "storage")?.GetString());
        });

    [Fact]
    public void Scale_out_fills_the_new_broker_after_the_lost_one_was_drained() => _cluster.Run(4, async () =>
        {
            var lost = new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-1");
            await RequestDrainOfBrokerOneAsync();
            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(4, image: "updated"));
            _cluster.Platform.Nodes.FailNode(lost);

            var change = _cluster.ScaleAsync(5, image: "updated");
            await _cluster.Platform.WaitAsync(270);

            var partitions = (await _cluster.DescribeTopicsAsync()).SelectMany(topic => topic.Partitions);
            Assert.Equal([0, 2, 3, 4], partitions.SelectMany(partition => partition.Replicas).Distinct().Order());
            _cluster.Platform.Nodes.RestoreNode(lost);
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Drain_does_not_delay_the_restart_that_repairs_the_only_replica() => _cluster.Run(4, async () =>
        {
            await _cluster.Platform.Orders.CreateTopicAsync("late", 4, 1, new Dictionary<string, string>(), default);
            _cluster.Platform.Nodes.StartOnly(pod =>
                pod.Key.Name != "orders-brokers-1"
                || pod.At("spec", "containers")!.Value[0].GetProperty("image").GetString() == "repaired"
            );
            await _cluster.Platform.DeletePodAsync("orders-brokers-1");
            await _cluster.Platform.WaitAsync(30);
            await RequestDrainOfBrokerOneAsync();

            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(4, image: "repaired"));

            Assert.All((await _cluster.DescribeTopicsAsync()).SelectMany(topic => topic.Partitions), partition =>
                Assert.DoesNotContain(1, partition.Replicas)
            );
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Status_reports_reassignment_progress_while_a_broker_is_down() => _cluster.Run(5, async () =>
        {
            var change = _cluster.ScaleAsync(3, """{"throttleBytesPerSecond": "2Mi"}""");
            await _cluster.Platform.WaitAsync(30);
            await _cluster.Platform.DeletePodAsync("orders-brokers-0");
            await _cluster.Platform.WaitAsync(6);
            _cluster.ReportedSteps.Clear();

            await _cluster.Platform.WaitAsync(5);

            Assert.Contains(_cluster.ReportedSteps, step => step.Contains(" left at ", StringComparison.Ordinal));
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Reassignment_respects_the_throttle() => _cluster.Run(4, async () =>
        {
            var startedAt = _cluster.Platform.Clock.Elapsed;
            await _cluster.ScaleAsync(3, """{"throttleBytesPerSecond": "100Mi"}""");
            var fastDuration = _cluster.Platform.Clock.Elapsed - startedAt;
            await _cluster.ScaleAsync(4);
            startedAt = _cluster.Platform.Clock.Elapsed;
            await _cluster.ScaleAsync(3, """{"throttleBytesPerSecond": "2Mi"}""");

            Assert.True(_cluster.Platform.Clock.Elapsed - startedAt > 4 * fastDuration);
        });

    /// <summary>
    /// For example, a topic may be getting more replicas. Without the throttle, those copies would use all the
    /// bandwidth.
    /// </summary>
    [Fact]
    public void Unrelated_reassignments_stay_throttled_when_brokers_are_removed() => _cluster.Run(4, async () =>
        {
            var kafka = _cluster.Platform.Orders;
            await kafka.ReassignAsync(
                [
                    .. (await kafka.DescribePlacementAsync(default)).Partitions.Select(placed =>
                        placed with
                        {
                            Replicas = [0, 1],
                        }
                    ),
                ],
                default
            );
            await _cluster.Platform.WaitAsync(600);
            await new ReplicaThrottle(kafka).SetAsync(
                1000,
                ["orders.v1"],
                [new ReassignmentView(new PartitionId("orders.v1", 0), [0, 1, 2], [2], [])],
                default
            );
            await kafka.ReassignAsync([new PartitionPlacement(new PartitionId("orders.v1", 0), [0, 1, 2])], default);

            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(3));

            Assert.Single(await kafka.ListReassignmentsAsync(default));
            Assert.Equal(
                ["1000", "1000", "1000", null],
                Enumerable
                    .Range(0, 4)
                    .Select(broker =>
                        _cluster
                            .Platform.OrdersCluster.SettingsOf(broker)
                            .GetValueOrDefault(MoveThrottle.FollowerRate)
                            ?.PerBroker
                    )
            );
        });

    private void CreateTopicOn(string write, string trigger)
    {
        if (write != trigger)
            return;
        _cluster.BeforeWrite = null;
        // The call completes synchronously, because the simulated Kafka never waits.
        _ = _cluster.Platform.Orders.CreateTopicAsync("late", 4, 1, new Dictionary<string, string>(), default);
    }

    private static void CancelOn(string write, string trigger, CancellationTokenSource superseded)
    {
        if (write == trigger)
#pragma warning disable VSTHRD103 // CancelAsync would leave the simulation's thread.
            superseded.Cancel();
#pragma warning restore VSTHRD103
    }

    private async Task RequestDrainOfBrokerOneAsync()
    {
        var annotations = new JsonObject { [MetadataKeys.Rebalance] = "drain=1" };
        var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
        await _cluster.Platform.Api.PatchAsync(ResourceKinds.ObjectOf(World.OrdersCluster), patch, "kubectl", default);
    }
}
