using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Worker.Mirrors;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>Tests what a mirror learns about the groups of a real source.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class MirrorGroupTests(SharedCaptureBrokers brokers)
{
    private static readonly PartitionId Partition = new("rewinds.orders", 0);

    [SkippableFact]
    public async Task Rewind_is_distinguished_from_markers_and_aborted_records()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(Partition.Topic);
        using var producer = kafka.CreateProducer(
            new() { TransactionalId = "rewinds", CompressionType = CompressionType.Lz4 }
        );
        producer.InitTransactions(SourceKafka.Timeout);
        for (var transaction = 0; transaction < 3; transaction++)
        {
            producer.BeginTransaction();
            await SourceKafka.ProduceAsync(producer, Partition.Topic, 0, Enumerable.Repeat(new string('a', 500), 3));
            if (transaction == 1)
                producer.AbortTransaction(SourceKafka.Timeout);
            else
                producer.CommitTransaction(SourceKafka.Timeout);
        }

        await Eventually.TrueAsync(
            async () => await kafka.GetOffsetAsync(Partition.Topic, OffsetKind.LastStable) == 12,
            "the last marker"
        );
        var records = kafka.Consume(Partition.Topic);
        using var admin = CreateAdmin(kafka);
        var running = new GroupRewinds();

        for (var translated = 6; translated >= 0; translated--)
        {
            for (var committed = 12; committed >= 0; committed--)
            {
                var skips = translated > records.Count(record => record.Offset < committed);
                Assert.Equal(skips, await IsAheadAsync(new GroupRewinds(), admin, committed, translated));
                Assert.Equal(skips, await IsAheadAsync(running, admin, committed, translated));
            }
        }

        // The group reads everything and is rewound between two comparisons, so neither offset has decreased.
        Assert.False(await IsAheadAsync(running, admin, committed: 1, translated: 1));
        Assert.True(await IsAheadAsync(running, admin, committed: 8, translated: 6));
        var lagging = new GroupRewinds();
        Assert.False(await IsAheadAsync(lagging, admin, committed: 1, translated: 1, unreported: 1));
        Assert.True(await IsAheadAsync(lagging, admin, committed: 1, translated: 6, unreported: 1));

        // Records that the stored position does not cover yet would hide this rewind from a comparison.
        Assert.False(await IsAheadAsync(running, admin, committed: 10, translated: 5, unreported: 100));
        Assert.True(await IsAheadAsync(running, admin, committed: 1, translated: 5, unreported: 100));
        Assert.True(await IsAheadAsync(running, admin, committed: 9, translated: 5, unreported: 100));
        Assert.False(await IsAheadAsync(running, admin, committed: 10, translated: 5, unreported: 100));
    }

    [SkippableFact, Trait("Category", "Soak")]
    public async Task Share_and_streams_groups_of_the_copied_topics_are_named()
    {
        var broker = await brokers.GetAsync();
        var kafka = broker.Kafka;
        var tools = new GroupTools(broker.Distribution, kafka.Connection.Bootstrap);
        await kafka.CreateTopicAsync("typed.orders");
        await kafka.ProduceAsync("typed.orders", 0, "a");
        await kafka.CommitAsync("typed.classic", "typed.orders", 0, 1);
        await kafka.CommitAsync("typed.streams", "typed.orders", 0, 1);
        await kafka.Client.SendAnyAsync(StreamsGroupJoin.Create("typed.streams", "typed.orders"), default);
        await tools.ConfigureAsync("typed.share", "share.auto.offset.reset=earliest");
        await tools.ConsumeAsync("typed.share", "typed.orders", 1);
        using var admin = CreateAdmin(kafka);

        var view = await admin.DescribeGroupsAsync(new() { Include = ["typed.*"] }, default);

        Assert.Equal(["typed.streams", "typed.share"], MirrorProgressReader.ListUnsupported(view, ["typed.orders"]));
        Assert.Empty(MirrorProgressReader.ListUnsupported(view, ["other"]));
    }

    private static KafkaAdmin CreateAdmin(SourceKafka kafka) => new(kafka.Connection.Bootstrap, SourceKafka.Timeout);

    /// <summary>Compares a group after the 6 committed records among 12 offsets have been copied.</summary>
    private static async Task<bool> IsAheadAsync(
        GroupRewinds rewinds,
        KafkaAdmin admin,
        long committed,
        long translated,
        long unreported = 0
    )
    {
        var stored = new ConnectorOffset(
            JsonSerializer.SerializeToElement(
                new
                {
                    cluster = "old",
                    topic = Partition.Topic,
                    partition = 0,
                }
            ),
            JsonSerializer.SerializeToElement(new { offset = 10 })
        );
        var positions = new MirrorPositions(new KafkaMirror { Spec = new() { SourceAlias = "old" } }, [stored]);
        var backlog = new Dictionary<PartitionId, OffsetRange> { [Partition] = new(12, 12 + unreported) };
        var source = Cluster(12 + unreported, committed);
        var target = Cluster(6 + unreported, translated);
        return (await rewinds.FindAsync(admin, positions, backlog, source, target, default)).Count > 0;
    }

    private static MirrorOffsets Cluster(long end, long committed) =>
        new(
            new Dictionary<PartitionId, OffsetRange> { [Partition] = new(0, end) },
            new Dictionary<string, GroupOffsets>
            {
                ["billing"] = new(new Dictionary<PartitionId, long> { [Partition] = committed }, HasMembers: false),
            }
        );
}
