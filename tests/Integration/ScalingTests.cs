using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests the admin operations for scaling and upgrades against two real nodes, each of which is both broker and
/// controller.
/// </summary>
public sealed class ScalingTests(ITestOutputHelper output)
{
    private const string Topic = "orders.v1";
    private const int PayloadBytes = 4_000_000;

    private static readonly PartitionId Partition = new(Topic, 0);
    private static readonly string[] ThrottledReplicas =
    [
        "leader.replication.throttled.replicas",
        "follower.replication.throttled.replicas",
    ];
    private static readonly string[] ThrottledRates =
    [
        "leader.replication.throttled.rate",
        "follower.replication.throttled.rate",
    ];

    [SkippableTheory]
    [InlineData("4.2.1", "4.3.1")]
    [Trait("Category", "Soak")]
    public Task Admin_client_moves_replicas_elects_leaders_changes_voters_and_upgrades_features(
        string version,
        string? nextVersion
    ) => RunScenarioAsync(version, nextVersion);

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public Task Admin_client_scales_clusters_of_other_Kafka_versions(string version) =>
        RunScenarioAsync(version, nextVersion: null);

    private async Task RunScenarioAsync(string version, string? nextVersion)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var brokers = await KafkaBrokers.StartAsync(2, default, TestDependencies.Current.Kafka(version));
        using var admin = new KafkaAdmin(brokers.BootstrapServers, TimeSpan.FromSeconds(15));
        var startTimestamp = Stopwatch.GetTimestamp();

        await FillTopicAsync(brokers, admin);
        await CheckReassignmentAsync(admin);
        await CheckReassignmentErrorsAsync(admin);
        await CheckLeaderElectionAsync(admin);
        await CheckFeaturesAsync(admin);
        await CheckVoterChangesAsync(admin, brokers);
        await CheckScaleDownAsync(admin, brokers);
        output.WriteLine($"Kafka {version}: {Stopwatch.GetElapsedTime(startTimestamp).TotalSeconds:0.0} s");
        if (nextVersion is not null && TestDependencies.Current.KafkaVersionSkipReason(nextVersion) is null)
            await CheckUpgradeAsync(admin, brokers, TestDependencies.Current.Kafka(nextVersion));
    }

    /// <summary>
    /// Creates a topic with two partitions, assigns the first partition to broker 1 and fills it with records.
    /// </summary>
    private static async Task FillTopicAsync(KafkaBrokers brokers, KafkaAdmin admin)
    {
        await Eventually.TrueAsync(() => TryCreateTopicAsync(admin), "the topic to be created");
        await WaitForPartitionAsync(admin, partition => partition.Leader is not null);
        Assert.Empty(await admin.ReassignAsync([PlacementOn(1)], default));
        await WaitForPartitionAsync(admin, partition => partition.Leader == 1);
        using var producer = new ProducerBuilder<Null, byte[]>(
            new ProducerConfig { BootstrapServers = brokers.BootstrapServers, CompressionType = CompressionType.None }
        ).Build();
        for (var sent = 0; sent < PayloadBytes; sent += 4000)
            producer.Produce(new TopicPartition(Topic, 0), new Message<Null, byte[]> { Value = new byte[4000] });
        producer.Flush(TimeSpan.FromSeconds(20));
        Assert.InRange(await GetReplicaBytesAsync(admin, 1), PayloadBytes, 2 * PayloadBytes);
    }

    /// <summary>
    /// Tries to create the topic. While the Confluent client discovers the brokers, a call may fail that succeeds a
    /// moment later.
    /// </summary>
    private static async Task<bool> TryCreateTopicAsync(KafkaAdmin admin)
    {
        try
        {
            await admin.CreateTopicAsync(Topic, 2, 1, ImmutableDictionary<string, string>.Empty, default);
            return true;
        }
        catch (ServerApiException exception) when (!exception.IsRejection)
        {
            return (await admin.DescribeTopicsAsync([Topic], default)).Count == 1;
        }
    }

    /// <summary>
    /// Observes a throttled reassignment, cancels it, and then repeats it and lifts the throttle so that it completes.
    /// </summary>
    private static async Task CheckReassignmentAsync(KafkaAdmin admin)
    {
        await admin.AlterTopicConfigAsync(
            Topic,
            ThrottledReplicas.ToDictionary(name => name, _ => (string?)"*"),
            default
        );
        await ThrottleAsync(admin, "20000");
        await admin.ReassignAsync([PlacementOn(2)], default);
        var reassignment = Assert.Single(await admin.ListReassignmentsAsync(default));
        Assert.Equal(
            (Partition, 2, 1, 2),
            (
                reassignment.Partition,
                Assert.Single(reassignment.Adding),
                Assert.Single(reassignment.Removing),
                Assert.Single(reassignment.TargetReplicas)
            )
        );
        var placement = PlacementReader.Read(await admin.DescribePlacementAsync(default));
        var placedPartition = placement.Partitions.Single(partition => (partition.Topic, partition.Id) == (Topic, 0));
        Assert.Equal([2], placedPartition.Replicas.AsEnumerable());
        Assert.InRange(placedPartition.Bytes ?? 0, PayloadBytes, 2 * PayloadBytes);
        Assert.All(placement.Brokers, broker => Assert.InRange(broker.Capacity ?? 0, PayloadBytes, long.MaxValue));
        await Eventually.TrueAsync(
            async () => await GetReplicaBytesAsync(admin, 2) > 0,
            "the first bytes to arrive on broker 2"
        );
        Assert.InRange(await GetReplicaBytesAsync(admin, 2), 1, PayloadBytes - 1);

        Assert.Empty(await admin.CancelReassignmentsAsync([Partition, Partition with { Number = 1 }], default));
        Assert.Empty(await admin.ListReassignmentsAsync(default));
        await WaitForPartitionAsync(admin, partition => partition is { Leader: 1, Replicas: [1] });
        await Eventually.TrueAsync(
            async () => await GetReplicaBytesAsync(admin, 2) < 0,
            "the partial replica to be deleted"
        );

        await admin.ReassignAsync([PlacementOn(2)], default);
        await ThrottleAsync(admin, null);
        await WaitForPartitionAsync(admin, partition => partition is { Leader: 2, Replicas: [2] });
        Assert.Empty(await admin.ListReassignmentsAsync(default));
        Assert.InRange(await GetReplicaBytesAsync(admin, 2), PayloadBytes, 2 * PayloadBytes);
    }

    private static async Task CheckReassignmentErrorsAsync(KafkaAdmin admin)
    {
        var errors = await admin.ReassignAsync(
            [new(Partition, [99]), new(new PartitionId("absent.v1", 0), [1]), new(Partition with { Number = 1 }, [2])],
            default
        );

        Assert.Equal(
            ["absent.v1-0", "orders.v1-0"],
            errors.Select(error => error.Partition.ToString()).Order(StringComparer.Ordinal)
        );
        Assert.Contains("99", errors.Single(error => error.Partition == Partition).Message, StringComparison.Ordinal);
        Assert.Equal(
            ErrorCode.InvalidReplicaAssignment,
            (ErrorCode)errors.Single(error => error.Partition == Partition).Code
        );
        await WaitForPartitionAsync(admin, partition => partition.Leader == 2, number: 1);
    }

    private static async Task CheckLeaderElectionAsync(KafkaAdmin admin)
    {
        await admin.ReassignAsync([PlacementOn(2, 1)], default);
        await WaitForPartitionAsync(admin, partition => partition is { Leader: 2, InSyncReplicas.Length: 2 });
        await admin.ReassignAsync([PlacementOn(1, 2)], default);
        await WaitForPartitionAsync(admin, partition => partition is { Leader: 2, Replicas: [1, 2] });

        Assert.Empty(await admin.ElectPreferredLeadersAsync([Partition], default));
        await WaitForPartitionAsync(admin, partition => partition.Leader == 1);
        Assert.Empty(await admin.ElectPreferredLeadersAsync([Partition], default));
        Assert.Empty(await admin.ElectPreferredLeadersAsync(null, default));
        Assert.Equal(
            "absent.v1-0",
            Assert
                .Single(await admin.ElectPreferredLeadersAsync([new PartitionId("absent.v1", 0)], default))
                .Partition.ToString()
        );
    }

    private async Task CheckFeaturesAsync(KafkaAdmin admin)
    {
        var features = await admin.DescribeFeaturesAsync(default);
        output.WriteLine(string.Join(", ", features.Finalized.Select(feature => $"{feature.Key} {feature.Value}")));
        Assert.Equal([1, 2], features.Supported.Keys);
        var levels = Assert
            .IsType<Observed<ImmutableSortedDictionary<string, FeatureLevels>>.Known>(features.Supported[1])
            .Value;
        Assert.Equal(levels["metadata.version"].Highest, features.Finalized["metadata.version"]);
        Assert.Equal(new FeatureLevels(0, 1), levels["kraft.version"]);

        var rejection = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.UpgradeFeaturesAsync(
                new Dictionary<string, int>
                {
                    ["metadata.version"] = levels["metadata.version"].Highest + 1,
                    ["absent.version"] = 1,
                },
                validateOnly: true,
                default
            )
        );
        output.WriteLine(rejection.Message);
        Assert.Contains("absent.version", rejection.Message, StringComparison.Ordinal);
    }

    /// <summary>
    /// Removes a voter and adds it again. This works because a removed voter keeps following the log as an observer.
    /// </summary>
    private static async Task CheckVoterChangesAsync(KafkaAdmin admin, KafkaBrokers brokers)
    {
        var quorum = await admin.DescribeQuorumAsync(default);
        var follower = quorum.Voters.Single(voter => voter.Id != quorum.Leader);
        Assert.Contains(
            $"directory.id={follower.Directory}",
            await File.ReadAllTextAsync(Path.Combine(brokers.Nodes[follower.Id - 1].DataFolder, "meta.properties")),
            StringComparison.Ordinal
        );
        var newVoter = new NewVoter(
            follower.Id,
            follower.Directory!,
            [
                new VoterEndpoint(
                    "CONTROLLER",
                    "127.0.0.1",
                    int.Parse(brokers.Nodes[follower.Id - 1].ControllerAddress.Split(':')[1])
                ),
            ]
        );

        await admin.RemoveVoterAsync(brokers.ClusterId, follower.Id, follower.Directory!, direct: null, default);
        var quorumAfterRemoval = await WaitForQuorumAsync(admin, view =>
            view.Voters.Length == 1 && view.Observers.Any(observer => observer.Id == follower.Id)
        );
        Assert.Equal(
            follower.Directory,
            quorumAfterRemoval.Observers.Single(observer => observer.Id == follower.Id).Directory
        );
        Assert.Equal(
            KafkaErrors.VoterNotFound,
            (ErrorCode?)
                (
                    await Assert.ThrowsAsync<ServerApiException>(() =>
                        admin.RemoveVoterAsync(
                            brokers.ClusterId,
                            follower.Id,
                            follower.Directory!,
                            direct: null,
                            default
                        )
                    )
                ).Code
        );
        Assert.True(
            (
                await Assert.ThrowsAsync<ServerApiException>(() =>
                    admin.AddVoterAsync("another", newVoter, direct: null, default)
                )
            ).IsRejection
        );

        await admin.AddVoterAsync(brokers.ClusterId, newVoter, direct: null, default);
        await WaitForQuorumAsync(admin, view => view.Voters.Length == 2);
        Assert.Equal(
            KafkaErrors.DuplicateVoter,
            (ErrorCode?)
                (
                    await Assert.ThrowsAsync<ServerApiException>(() =>
                        admin.AddVoterAsync(brokers.ClusterId, newVoter, direct: null, default)
                    )
                ).Code
        );
    }

    /// <summary>Scales the cluster down until only broker 1 remains.</summary>
    private static async Task CheckScaleDownAsync(KafkaAdmin admin, KafkaBrokers brokers)
    {
        Assert.Empty(await admin.ReassignAsync([PlacementOn(1), new(Partition with { Number = 1 }, [1])], default));
        await Eventually.TrueAsync(
            async () =>
                Assert
                    .IsType<Observed<ImmutableArray<LogDirContents>>.Known>(
                        (await admin.DescribeLogDirsAsync(default))[2]
                    )
                    .Value.All(directory => directory.Replicas.IsEmpty),
            "broker 2 to be empty"
        );
        var voter = (await admin.DescribeQuorumAsync(default)).Voters.Single(voter => voter.Id == 2);
        await admin.RemoveVoterAsync(brokers.ClusterId, 2, voter.Directory!, direct: null, default);
        await WaitForQuorumAsync(admin, view => view is { Leader: 1, Voters.Length: 1 });
        await brokers.Nodes[1].StopAsync(default);
        await Eventually.TrueAsync(
            async () => (await TryAsync(async () => await admin.DescribeClusterAsync(default)))?.Brokers.Length == 1,
            "broker 2 to leave the cluster",
            TimeSpan.FromMinutes(1)
        );

        Assert.True(await admin.UnregisterBrokerAsync(2, default));
        Assert.False(await admin.UnregisterBrokerAsync(2, default));
    }

    /// <summary>
    /// Upgrades the nodes and finalizes the metadata version. Node 2 is no longer a broker, but it is still registered
    /// as a controller with the feature levels of its old version.
    /// </summary>
    private async Task CheckUpgradeAsync(KafkaAdmin admin, KafkaBrokers brokers, KafkaDistribution distribution)
    {
        await brokers.Nodes[0].StopAsync(default);
        await StartAsync(brokers.Nodes[0], distribution);
        var before = await Eventually.GetAsync(
            () => TryAsync(async () => await admin.DescribeFeaturesAsync(default)),
            "features"
        );
        var highest = Assert
            .IsType<Observed<ImmutableSortedDictionary<string, FeatureLevels>>.Known>(before.Supported[1])
            .Value["metadata.version"]
            .Highest;
        var levels = new Dictionary<string, int> { ["metadata.version"] = highest };
        var prematureFailure = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.UpgradeFeaturesAsync(levels, validateOnly: false, default)
        );
        output.WriteLine(prematureFailure.Message);
        Assert.False(prematureFailure.IsRejection);

        await StartAsync(brokers.Nodes[1], distribution);
        await Eventually.GetAsync(
            () =>
                TryAsync<object>(async () =>
                {
                    await admin.UpgradeFeaturesAsync(levels, validateOnly: true, default);
                    return levels;
                }),
            "controller 2 to register its supported feature levels"
        );
        Assert.InRange((await admin.DescribeFeaturesAsync(default)).Finalized["metadata.version"], 1, highest - 1);
        await admin.UpgradeFeaturesAsync(levels, validateOnly: false, default);
        await Eventually.TrueAsync(
            async () => (await admin.DescribeFeaturesAsync(default)).Finalized["metadata.version"] == highest,
            "the new metadata version to be finalized"
        );
        output.WriteLine(
            $"to {distribution.Version}: metadata.version {before.Finalized["metadata.version"]} to {highest}"
        );
    }

    private static Task StartAsync(KafkaBroker node, KafkaDistribution distribution)
    {
        node.Distribution = distribution;
        return node.StartAsync(default);
    }

    private static PartitionPlacement PlacementOn(params int[] brokers) => new(Partition, [.. brokers]);

    private static Task ThrottleAsync(KafkaAdmin admin, string? bytesPerSecond) =>
        Task.WhenAll(
            new[] { 1, 2 }.Select(broker =>
                admin.AlterBrokerConfigAsync(
                    broker,
                    ThrottledRates.ToDictionary(name => name, _ => bytesPerSecond),
                    default
                )
            )
        );

    /// <summary>Returns the size of the test partition's replica on the broker.</summary>
    /// <returns>The size in bytes, or -1 if the broker has no replica.</returns>
    private static async Task<long> GetReplicaBytesAsync(KafkaAdmin admin, int broker) =>
        Assert
            .IsType<Observed<ImmutableArray<LogDirContents>>.Known>((await admin.DescribeLogDirsAsync(default))[broker])
            .Value.SelectMany(directory => directory.Replicas)
            .SingleOrDefault(replica => replica.Partition == Partition)
            ?.Bytes
        ?? -1;

    private static Task WaitForPartitionAsync(KafkaAdmin admin, Func<PartitionView, bool> condition, int number = 0) =>
        Eventually.TrueAsync(
            async () =>
                (await admin.DescribeTopicsAsync([Topic], default)).GetValueOrDefault(Topic) is { } topic
                && condition(topic.Partitions[number]),
            $"{Topic}-{number} to reach the expected state"
        );

    private static Task<QuorumView> WaitForQuorumAsync(KafkaAdmin admin, Func<QuorumView, bool> condition) =>
        Eventually.GetAsync(
            () =>
                TryAsync(async () =>
                    await admin.DescribeQuorumAsync(default) is var view && condition(view) ? view : null
                ),
            "the quorum to reach the expected state"
        );

    private static async Task<T?> TryAsync<T>(Func<Task<T?>> query)
        where T : class
    {
        try
        {
            return await query();
        }
        catch (ServerApiException exception) when (!exception.IsRejection)
        {
            return null;
        }
    }
}
