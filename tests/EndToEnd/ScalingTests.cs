using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests commits that change the number of nodes of a cluster that is in use. Rules KC-009 and KC-010 already reject a
/// broker count below the replication factor of a KafkaTopic, which the unit tests cover.
/// </summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ScalingTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Version = "4.3.1";

    private const string Topic = "letters";

    private const int Partitions = 200;

    private const int RecordCount = 40 * Partitions;

    /// <summary>
    /// Kafka applies the throttle to each broker twice: to what it sends as a leader and to what it receives as a
    /// follower. Here three brokers send to two, so the receivers are the bottleneck, and together they receive twice
    /// this rate.
    /// </summary>
    private const int ThrottleBytesPerSecond = 1 << 20;

    /// <summary>
    /// Makes each node of the harness a rack. Fetch responses are kept small because a response counts against the
    /// throttle only after it arrives, and a few large responses would make up most of the copy.
    /// </summary>
    private const string RackAwareConfig =
        "rack: {topologyKey: topology.kubernetes.io/zone}\n  rebalance: {throttleBytesPerSecond: 1Mi}\n"
        + "  config: {replica.fetch.response.max.bytes: 1000000, ";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(8);

    /// <summary>
    /// Kafka fences a broker after this long without a heartbeat (broker.session.timeout.ms), so the quorum must have a
    /// new leader sooner.
    /// </summary>
    private static readonly TimeSpan MaxQuorumGap = TimeSpan.FromSeconds(9);

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    public Task Scale_out_moves_a_fair_share_to_the_new_brokers() =>
        RunOnExpressAsync(
            brokers: 3,
            async express =>
            {
                using var admin = express.CreateAdmin();
                var disks = new DiskMonitor(admin, Topic, 3, 4);

                await disks.WatchAsync(
                    ScaleAsync(
                        express,
                        "3 → 5 brokers",
                        controllers: 3,
                        brokers: 5,
                        "move partitions onto brokers 3, 4"
                    )
                );

                var copiedRatio = (await AssertBalancedAsync(admin, brokers: 5, leaderTolerance: 1)).CopiedBytesRatio(
                    3,
                    4
                );
                var speedRatio = disks.BytesPerSecond / (2 * ThrottleBytesPerSecond);
                output.WriteLine(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"Ratio of copied bytes to the minimum: {copiedRatio:0.000}; "
                            + $"ratio of the copy rate to the throttle: {speedRatio:0.00}"
                    )
                );
                Assert.InRange(copiedRatio, 0, 1.05);
                Assert.InRange(speedRatio, 0.8, 1.2);
            },
            RackAwareConfig
        );

    [SkippableFact]
    public Task Scale_in_drains_brokers_before_removing_them() => RunOnExpressAsync(brokers: 5, async express =>
        {
            using var admin = express.CreateAdmin();
            var disks = new DiskMonitor(admin, Topic, 3, 4);

            await disks.WatchAsync(
                ScaleAsync(express, "5 → 3 brokers", controllers: 3, brokers: 3, "move partitions off brokers 3, 4")
            );

            Assert.Equal([(3, 0), (4, 0)], disks.ReplicaCounts);
            // Brokers are removed as soon as they are empty. The worker does not wait for moves that would only change
            // the leader.
            await AssertBalancedAsync(admin, brokers: 3, leaderTolerance: 10);
            // False means that the broker is already unregistered.
            Assert.False(await admin.UnregisterBrokerAsync(3, None));
            Assert.False(await admin.UnregisterBrokerAsync(4, None));
        });

    /// <summary>
    /// The topic has five replicas and no manifest, so only the live state shows that three brokers are too few.
    /// </summary>
    [SkippableFact]
    public Task Scale_in_is_blocked_while_a_topic_needs_the_brokers() => RunOnExpressAsync(brokers: 5, async express =>
        {
            await CreateTopicAsync(express, "seals", partitions: 1, replicas: 5);
            var before = await express.Pods.GetUidsAsync();

            await express.PushAsync(Version, brokers: 3);

            output.WriteLine(
                await Eventually.GetAsync(
                    async () =>
                        (await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace))!
                            .Value.GetProperty("status")
                            .GetProperty("conditions")
                            .EnumerateArray()
                            .Select(condition => condition.GetProperty("message").GetString()!)
                            .FirstOrDefault(message =>
                                message.Contains(
                                    "seals: replication factor 5 exceeds the 3 brokers that remain",
                                    StringComparison.Ordinal
                                )
                            ),
                    "the status to name the topic"
                )
            );
            Assert.Equal(before, await express.Pods.GetUidsAsync());
        });

    [SkippableFact]
    public Task Quorum_stays_available_while_controllers_are_added_and_removed() =>
        RunOnExpressAsync(brokers: 3, async express =>
        {
            using var admin = express.CreateAdmin(MaxQuorumGap / 2);
            var quorum = new QuorumMonitor(admin);
            await quorum.WatchAsync(ScaleAsync(express, "3 → 5 controllers", controllers: 5, brokers: 3));
            Assert.Equal("1000,1001,1002,1003,1004", string.Join(',', (await express.GetVotersAsync()).Keys));
            await quorum.WatchAsync(ScaleAsync(express, "5 → 3 controllers", controllers: 3, brokers: 3));
            Assert.Equal("1000,1001,1002", string.Join(',', (await express.GetVotersAsync()).Keys));
            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The longest gap between two responses that showed a healthy quorum was "
                        + $"{quorum.LongestGap.TotalSeconds:0.0} s"
                )
            );
            Assert.InRange(quorum.LongestGap, TimeSpan.Zero, MaxQuorumGap);
        });

    private async Task RunOnExpressAsync(
        int brokers,
        Func<ExpressCluster, Task> scenario,
        string config = ExpressCluster.ConfigStart
    )
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform, config);
        await platform.RunWithDiagnosticsAsync(output, async () =>
        {
            await express.StartAsync(Version, brokers: brokers);
            await CreateTopicAsync(express, Topic, Partitions, replicas: 3);
            await BulkRecords.WriteAsync(express.Client, Topic, Partitions, RecordCount);
            await scenario(express);
            var report = await express.Load.StopAsync();
            output.WriteLine($"{report}");
            report.AssertIntactWithoutErrors();
            await BulkRecords.AssertAllPresentAsync(express.Client, Topic, Partitions, RecordCount);
        });
    }

    /// <summary>
    /// Pushes the new node counts, waits until the cluster is ready, and checks the audit log and the preview.
    /// </summary>
    /// <param name="expectedMove">The move step that the audit log must contain, or null if no data moves.</param>
    private async Task ScaleAsync(
        ExpressCluster express,
        string label,
        int controllers,
        int brokers,
        string? expectedMove = null
    )
    {
        var commit = await express.PreviewAsync(Version, controllers, brokers);
        var audited = await AuditedRun.BeginAsync(platform, express);
        var started = Stopwatch.GetTimestamp();
        await commit.PushAsync();
        await Eventually.TrueAsync(
            async () => (await express.Pods.ListReadyAsync()).Count == controllers + brokers,
            $"{controllers + brokers} ready pods",
            WaitTimeout
        );
        await platform.WaitForConditionAsync(ExpressCluster.Resource, "True", WaitTimeout, ExpressCluster.Namespace);
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{label}: done {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s after the push"
            )
        );
        Assert.Equal(
            expectedMove,
            (await audited.AssertAuditLogMatchesAsync())
                .Where(step => step.StartsWith("move ", StringComparison.Ordinal))
                .Distinct()
                .SingleOrDefault()
        );
        await commit.AssertPreviewWasAccurateAsync(output);
    }

    /// <summary>
    /// Asserts that exactly these brokers exist, that the data is balanced across them, and that the throttle was
    /// removed.
    /// </summary>
    /// <inheritdoc cref="BrokerShares.AssertEven"/>
    private async Task<BrokerShares> AssertBalancedAsync(KafkaAdmin admin, int brokers, int leaderTolerance)
    {
        var shares = await BrokerShares.ReadAsync(admin);
        output.WriteLine($"{shares}");
        Assert.Equal(Enumerable.Range(0, brokers), shares.Loads.Select(load => load.Broker.Id));
        shares.AssertEven(leaderTolerance);
        var settings = (await admin.DescribeBrokerConfigsAsync(None))
            .Brokers.Values.SelectMany(broker => broker.Keys)
            .Concat(shares.Topics.SelectMany(topic => topic.Config.Keys));
        Assert.DoesNotContain(settings, name => name.Contains("throttled", StringComparison.Ordinal));
        return shares;
    }

    private static async Task CreateTopicAsync(ExpressCluster express, string topic, int partitions, short replicas)
    {
        using var client = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = express.Bootstrap }
        ).Build();
        await client.CreateTopicsAsync([
            new TopicSpecification
            {
                Name = topic,
                NumPartitions = partitions,
                ReplicationFactor = replicas,
            },
        ]);
    }
}
