using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests a commit that changes the replication factor of a topic that is in use.</summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ReplicationTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Version = "4.3.1";

    private const string Resource = "kafkatopic/parcels";

    private const string Topic = "parcels";

    /// <summary>The records total 15 MB.</summary>
    private const int RecordCount = 1500;

    /// <summary>
    /// Each broker sends and receives 10 MB. With this throttle, that takes half a minute, which is long enough to
    /// observe the effect on clients.
    /// </summary>
    private const string ThrottledConfig = "rebalance: {throttleBytesPerSecond: 256Ki}\n  config: {";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);

    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>
    /// The brokers require two in-sync replicas, and Kafka counts the replicas that are still being copied. A topic
    /// with only one replica in sync would therefore reject writes.
    /// </summary>
    [SkippableFact]
    public async Task Topic_accepts_writes_while_its_replication_factor_increases()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform, ThrottledConfig);
        await express.StartAsync(Version);
        using var admin = express.CreateAdmin();
        await express.PushModifiedAsync(Version, "replicationFactor: 3", "replicationFactor: 1");
        await Eventually.TrueAsync(
            async () => (await DescribeTopicAsync(admin)).Partitions.All(partition => partition.Replicas.Length == 1),
            "each partition to have one replica"
        );
        await BulkRecords.WriteAsync(express.Client, Topic, LoadProducers.Partitions, RecordCount);

        await express.PushAsync(Version);

        output.WriteLine(await express.WaitForReadyMessageAsync($"copying {Topic}-", Resource));
        await express.Load.WaitForProgressAsync();
        Assert.NotEmpty(await admin.ListReassignmentsAsync(None));
        await platform.WaitForConditionAsync(Resource, "True", WaitTimeout, ExpressCluster.Namespace);
        var topic = await DescribeTopicAsync(admin);
        Assert.All(topic.Partitions, partition => Assert.Equal(3, partition.InSyncReplicas.Length));
        Assert.Empty(topic.Config);
        Assert.DoesNotContain(
            (await admin.DescribeBrokerConfigsAsync(None)).Brokers.Values.SelectMany(broker => broker.Keys),
            name => name.Contains("throttled", StringComparison.Ordinal)
        );
        var report = await express.Load.StopAsync();
        output.WriteLine($"{report}");
        report.AssertIntactWithoutErrors();
    }

    private static async Task<TopicView> DescribeTopicAsync(KafkaAdmin admin) =>
        (await admin.DescribeTopicsAsync([Topic], None))[Topic];
}
