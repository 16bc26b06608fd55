using System.Diagnostics;
using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests the health that real clusters report with all nodes, without one node and without a majority of nodes.
/// </summary>
public sealed class HealthTests(ITestOutputHelper output)
{
    private const int ManyTopicsCount = 200;

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Health_reports_under_replicated_partitions_a_lagging_voter_and_a_lost_quorum(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var brokers = await KafkaBrokers.StartAsync(3, default, TestDependencies.Current.Kafka(version));
        using var admin = new KafkaAdmin(brokers.BootstrapServers, TimeSpan.FromSeconds(15));
        // The first request of a client may fail, because the client closes its bootstrap connection.
        await WaitForHealthAsync(admin, view => view.LogDirs.Count == 3);
        await admin.CreateTopicAsync(
            "orders.v1",
            3,
            3,
            new Dictionary<string, string> { ["min.insync.replicas"] = "3" },
            default
        );
        await admin.CreateTopicAsync("audit.v1", 1, 3, ImmutableDictionary<string, string>.Empty, default);

        var healthy = await WaitForHealthAsync(admin, view =>
            view.Partitions.Length == 4 && view.Partitions.All(partition => !partition.IsUnderReplicated)
        );
        var quorum = Quorum(healthy)!;
        Assert.Equal([1, 2, 3], quorum.Voters.Select(voter => voter.Id));
        Assert.All(quorum.Voters, voter =>
            Assert.InRange(voter.SinceCaughtUp!.Value, TimeSpan.Zero, TimeSpan.FromSeconds(5))
        );
        Assert.All(healthy.LogDirs, broker =>
            Assert.InRange(
                Assert
                    .Single(Assert.IsType<Observed<ImmutableArray<LogDirView>>.Known>(broker.Value).Value)
                    .UsedRatio!.Value,
                0.001,
                0.999
            )
        );
        Assert.Equal([1, 2, 3], healthy.LogDirs.Keys);

        await brokers.Nodes[0].KillAsync();
        var degraded = await WaitForHealthAsync(admin, view =>
            view.Partitions.Count(partition => partition.IsUnderReplicated) == 4 && view.LogDirs.Count == 2
        );
        Assert.Equal(
            3,
            degraded.Partitions.Count(partition => partition.IsUnderMinIsr && partition.MinInSyncReplicas == 3)
        );
        Assert.Equal(2, degraded.Partitions.Single(partition => partition.Topic == "audit.v1").MinInSyncReplicas);
        var lagging = await WaitForHealthAsync(admin, view =>
            Quorum(view)?.Voters[0] is { } voter
            && (voter.SinceCaughtUp is null || voter.SinceCaughtUp > TimeSpan.FromSeconds(3))
        );
        Assert.NotEqual(1, Quorum(lagging)!.Leader);
        Assert.True(Quorum(lagging)!.Voters[0].Lag > 0);

        await brokers.Nodes[1].KillAsync();
        var withoutQuorum = await WaitForHealthAsync(admin, view => view.Quorum is Observed<QuorumView>.Unknown);
        output.WriteLine(
            $"a quorum without its majority: {((Observed<QuorumView>.Unknown)withoutQuorum.Quorum!).Reason}"
        );
        Assert.IsType<Observed<ImmutableArray<LogDirView>>.Known>(withoutQuorum.LogDirs[3]);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Health_of_many_topics_is_read_within_a_second()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default);
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(15));
        await Task.WhenAll(
            Enumerable
                .Range(0, ManyTopicsCount)
                .Select(number =>
                    admin.CreateTopicAsync($"many.{number}", 5, 1, ImmutableDictionary<string, string>.Empty, default)
                )
        );
        await WaitForHealthAsync(admin, view => view.Partitions.Length == ManyTopicsCount * 5);

        var started = Stopwatch.GetTimestamp();
        for (var i = 0; i < 10; i++)
            await admin.DescribeHealthAsync(hasQuorum: true, default);

        output.WriteLine(
            $"{ManyTopicsCount * 5} partitions: "
                + $"{Stopwatch.GetElapsedTime(started).TotalMilliseconds / 10:0} ms per check"
        );
        Assert.InRange(Stopwatch.GetElapsedTime(started), TimeSpan.Zero, TimeSpan.FromSeconds(10));
    }

    private static QuorumView? Quorum(KafkaHealthView view) => (view.Quorum as Observed<QuorumView>.Known)?.Value;

    private static Task<KafkaHealthView> WaitForHealthAsync(KafkaAdmin admin, Func<KafkaHealthView, bool> condition) =>
        Eventually.GetAsync(
            async () =>
            {
                try
                {
                    return await admin.DescribeHealthAsync(hasQuorum: true, default) is var view && condition(view)
                        ? view
                        : null;
                }
                catch (ServerApiException exception) when (!exception.IsRejection)
                {
                    return null;
                }
            },
            "the cluster to report the expected health",
            TimeSpan.FromMinutes(1)
        );
}
