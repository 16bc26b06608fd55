using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Tests.Support.Histories;
using static GitOpsKafka.Tests.Simulation.Canary.CanaryPlatform;

namespace GitOpsKafka.Tests.Simulation.Canary;

public sealed class SimulatedCanaryTests
{
    [Fact]
    public void Creation_and_rolling_restart_fail_no_probe() => Run(Cluster(brokers: 3, minInSync: 2), async platform =>
        {
            await AssertProbesAsync(platform, brokers: 3);
            var pod = platform.BrokerPod(0).Uid;

            await platform.ApplyAsync(Cluster(brokers: 3, minInSync: 2, version: "4.3.1"));

            Assert.NotEqual(pod, platform.BrokerPod(0).Uid);
            await AssertProbesAsync(platform, brokers: 3);
            AssertNoBadEvent(platform.Worker);
            Assert.Empty(await platform.Kafka.DescribeTopicsAsync(null, default));
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Scale_in_below_the_replication_factor_drains_the_topic_and_scale_out_restores_it() =>
        Run(Cluster(brokers: 4), async platform =>
        {
            await platform.ApplyAsync(Cluster(brokers: 2));

            await AssertProbesAsync(platform, brokers: 2);
            Assert.All((await platform.FindTopicAsync())!.Partitions, partition =>
                Assert.Equal([0, 1], partition.Replicas.Order())
            );

            await platform.ApplyAsync(Cluster(brokers: 5));

            await AssertProbesAsync(platform, brokers: 5);
            Assert.All((await platform.FindTopicAsync())!.Partitions, partition =>
                Assert.Equal(3, partition.Replicas.Length)
            );
            AssertNoBadEvent(platform.Worker);
            Assert.DoesNotContain(platform.Environment.EventLog.Records, record =>
                record.Event is PlatformEvent.ChangeBlocked
            );
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Drained_broker_stays_empty_until_a_rebalance_fills_it() => Run(Cluster(brokers: 4), async platform =>
        {
            var config = ImmutableSortedDictionary<string, string>.Empty;
            platform.Others = platform.Others.With(new TopicManifest("bills", Orders.Name, 4, 2, config));
            await platform.ApplyAsync(Cluster(brokers: 4));

            await AnnotateAsync(platform, MetadataKeys.Rebalance, "drain=3");
            await platform.WaitAsync(200);

            var placement = await platform.Kafka.DescribePlacementAsync(default);
            Assert.Equal(3, Assert.Single(CanaryTopicPlanner.FindUnusedBrokers(placement)));
            await AssertProbesAsync(platform, brokers: 3);

            await AnnotateAsync(platform, MetadataKeys.Rebalance, "fill=3");
            await platform.WaitAsync(200);

            await AssertProbesAsync(platform, brokers: 4);
            AssertNoBadEvent(platform.Worker);
        });

    [Fact]
    public void Failed_machine_is_blamed_and_its_broker_is_probed_again_when_it_returns() =>
        Run(Cluster(brokers: 3, minInSync: 2), async platform =>
        {
            var pod = platform.BrokerPod(1);
            platform.Environment.Nodes.FailNode(pod.Key, isDetected: false);
            platform.Environment.Kafka.MakeUnresponsive(pod);

            await platform.WaitAsync(6);

            // The probes of all three leaders wait for the follower.
            Assert.Equal(3, platform.Worker.Failures.Count);
            await platform.WaitAsync(30);
            Assert.All(platform.Worker.Failures, failure =>
                Assert.Equal((1, ProbeOutcome.ProduceFailed), (failure.Broker, failure.Outcome))
            );
            var afterFailover = await platform.CountSuccessesAsync();
            Assert.Equal(30, afterFailover[0] + afterFailover[2]);

            platform.Environment.Nodes.FailNode(pod.Key);
            platform.Environment.Nodes.RestoreNode(pod.Key);
            await platform.WaitAsync(90);

            await AssertProbesAsync(platform, brokers: 3);
            Assert.Equal(0, platform.Worker.LostRecords);
        });

    [Fact]
    public void Too_few_in_sync_replicas_are_blamed_on_the_missing_brokers() =>
        Run(Cluster(brokers: 3, minInSync: 2), async platform =>
        {
            platform.Environment.Nodes.FailNode(platform.BrokerPod(1).Key);
            platform.Environment.Nodes.FailNode(platform.BrokerPod(2).Key);

            Assert.Empty(await platform.CountSuccessesAsync());

            Assert.NotEmpty(platform.Worker.Failures);
            Assert.DoesNotContain(platform.Worker.Failures, failure => failure.Broker == 0);
        });

    [Fact]
    public void Worker_that_starts_during_an_outage_reports_failures() => Run(Cluster(brokers: 1), async platform =>
        {
            await AssertProbesAsync(platform, brokers: 1);
            platform.Environment.Nodes.FailNode(platform.BrokerPod(0).Key);

            var next = platform.StartWorker("canary-1");
            await platform.WaitAsync(30);

            Assert.InRange(next.Failures.Count, 15, 30);
            Assert.Equal(next.Failures, next.Results);
        });

    [Fact]
    public void Truncated_records_are_counted_once_by_the_workers_that_wrote_them() =>
        Run(Cluster(brokers: 3), async platform =>
        {
            var other = platform.StartWorker("canary-1");
            await platform.WaitAsync(20);
            AssertNoBadEvent(platform.Worker);
            AssertNoBadEvent(other);

            platform.Environment.Kafka.Cluster(Orders).LoseRecords(new PartitionId(CanaryTopic.Name, 1), 14);
            await platform.WaitAsync(20);

            Assert.Equal((7, 7), (platform.Worker.LostRecords, other.LostRecords));
        });

    [Fact]
    public void Only_the_owner_probes_and_retention_or_a_recreated_topic_is_no_loss() =>
        Run(Cluster(brokers: 3), async platform =>
        {
            platform.Worker.Assignment.SetOwnsAllOutsideGroup(false);
            await platform.WaitAsync(2);
            Assert.Empty(await platform.CountSuccessesAsync());
            platform.Worker.Assignment.SetOwnsAllOutsideGroup(true);

            // The simulated log deletes its older half at 600 records, and the restart starts a new leader epoch.
            await platform.WaitAsync(620);
            platform.Environment.Nodes.Restart(platform.BrokerPod(0).Key);
            await platform.WaitAsync(60);
            Assert.True(await platform.Kafka.DeleteTopicAsync(CanaryTopic.Name, default));
            await platform.WaitAsync(10);

            await AssertProbesAsync(platform, brokers: 3);
            AssertNoBadEvent(platform.Worker);
        });

    [Fact]
    public void Suspended_cluster_is_probed_but_its_topic_is_not_repaired() =>
        Run(Cluster(brokers: 1), async platform =>
        {
            await AnnotateAsync(platform, MetadataKeys.Suspend, "true");
            var change = new Dictionary<string, string?> { ["retention.ms"] = "1000" };
            await platform.Kafka.AlterTopicConfigAsync(CanaryTopic.Name, change, default);

            await AssertProbesAsync(platform, brokers: 1);
            Assert.Equal("1000", (await platform.FindTopicAsync())!.Config["retention.ms"]);

            await AnnotateAsync(platform, MetadataKeys.Suspend, null);
            await platform.WaitAsync(10);
            Assert.Equal("3600000", (await platform.FindTopicAsync())!.Config["retention.ms"]);
        });

    [Fact]
    public void Disabling_the_canary_deletes_its_topic_and_restarts_no_pod() =>
        Run(Cluster(brokers: 1), async platform =>
        {
            var pod = platform.BrokerPod(0).Uid;
            Assert.NotNull(await platform.FindTopicAsync());

            await platform.ApplyAsync(Cluster(brokers: 1) with { ExtraYaml = "" });

            Assert.Null(await platform.FindTopicAsync());
            Assert.Empty(await platform.CountSuccessesAsync());
            Assert.Equal(pod, platform.BrokerPod(0).Uid);
            AssertNoBadEvent(platform.Worker);
        });

    [Fact]
    public void Deleting_the_cluster_ends_its_probes_without_a_failure() => Run(Cluster(brokers: 1), async platform =>
        {
            await platform.DeleteClusterAsync();

            Assert.Null(platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(Orders)));
            AssertNoBadEvent(platform.Worker);
        });

    private static async Task AssertProbesAsync(CanaryPlatform platform, int brokers) =>
        Assert.Equal(
            Enumerable.Range(0, brokers).ToDictionary(broker => broker, _ => 10),
            await platform.CountSuccessesAsync()
        );

    private static void AssertNoBadEvent(CanaryWorker worker)
    {
        Assert.NotEmpty(worker.Results);
        Assert.Empty(worker.Failures);
        Assert.Equal(0, worker.LostRecords);
    }

    private static async Task AnnotateAsync(CanaryPlatform platform, string key, string? value)
    {
        var patch = new JsonObject
        {
            ["metadata"] = new JsonObject { ["annotations"] = new JsonObject { [key] = value } },
        };
        await platform.Environment.Kubernetes.PatchAsync(
            ResourceKinds.ObjectOf(Orders),
            patch,
            "kubectl-annotate",
            default
        );
        await platform.WaitAsync(1);
    }
}
