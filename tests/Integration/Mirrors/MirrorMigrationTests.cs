using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Integration.Backups;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>Mirrors from Kafka 3 to Kafka 4, whose defaults differ.</summary>
[Trait("Category", "Soak")]
public sealed class MirrorMigrationTests
{
    private const string Spec = """
        {"connectRef": {"name": "mover"}, "sourceRef": {"kind": "ExternalKafkaCluster", "name": "legacy"},
         "topics": {"include": ["orders.*"]},
         "config": {"emit.checkpoints.interval.seconds": 1, "sync.group.offsets.interval.seconds": 1,
                    "offset.lag.max": 0}}
        """;

    private static readonly TopicPartition Partition = new(LegacyKafka.Topic, 0);

    [SkippableFact]
    public async Task Future_records_arrive_compressed_and_a_rewound_group_is_not_synced()
    {
        var kafka = MirrorEnvironment.RequireKafka("4.3.1");
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason("3.9.2");
        Skip.If(skipReason is not null, skipReason);
        await using var legacy = await LegacyKafka.StartAsync(TestDependencies.Current.Kafka("3.9.2"));
        await using var broker = await KafkaBroker.StartNewAsync(default, kafka);
        await using var environment = new MirrorEnvironment(legacy.Broker, broker);
        using var source = new SourceKafka(legacy.Broker.BootstrapServers);
        using var target = new SourceKafka(broker.BootstrapServers);
        using var producer = source.CreateProducer();
        var tomorrow = new Timestamp(TimeProvider.System.GetUtcNow().AddDays(1));
        for (var count = 0; count < 10; count++)
            await producer.ProduceAsync(Partition, new() { Value = new byte[10_000], Timestamp = tomorrow });
        await source.CommitAsync("billing", Partition.Topic, 0, 10);
        await target.CreateTopicAsync("orders.drafts");
        await environment.StartConnectAsync();
        await environment.SetSourceAsync(legacy.Connection);
        await environment.SetLoginAsync(legacy.LoginOf(LegacyKafka.Users[0]));
        var change = environment.CommitMirrorAsync(Spec);
        await environment.MonitorUntilAsync(status => status.Connection is not null, "the Secret");
        await environment.MountSecretAsync();
        await change;

        await environment.MonitorUntilAsync(status => status is { Lag: 0, Groups: [{ Duplicates: 0 }] }, "the copy");
        Assert.Equal(10, target.Consume(Partition.Topic).Count);
        var log = Directory.GetFiles(Path.Combine(broker.DataFolder, $"{Partition.Topic}-0"), "*.log").Single();
        Assert.InRange(new FileInfo(log).Length, 1, 5000);

        await source.CommitAsync("billing", Partition.Topic, 0, 4);
        var rewound = await environment.MonitorUntilAsync(status => status.Groups is [{ Synced: false }], "the rewind");
        Assert.Contains(rewound.Conditions, condition => condition.Reason == MirrorChecks.GroupAheadInTarget);
        var inTarget = await target.Admin.ListConsumerGroupOffsetsAsync([new("billing", [Partition])]);
        Assert.Equal(10, inTarget[0].Partitions[0].Offset.Value);
        await source.CommitAsync("billing", Partition.Topic, 0, 10);
        await environment.MonitorUntilAsync(status => status.Groups is [{ Synced: true }], "the group to catch up");

        // This topic existed in the target, so it has the limit of Kafka 4.
        await producer.ProduceAsync("orders.drafts", new() { Value = [1], Timestamp = tomorrow });
        await environment.MonitorUntilAsync(
            status => status.Conditions.Any(condition => condition.Message.Contains("raise message.timestamp.after")),
            "the remedy"
        );
        var limit = new Dictionary<string, string?> { ["message.timestamp.after.max.ms"] = $"{long.MaxValue}" };
        await environment.TargetAdmin.AlterTopicConfigAsync("orders.drafts", limit, default);
        await environment.MonitorUntilAsync(status => status.Lag == 0, "the restart");
        Assert.Single(target.Consume("orders.drafts"));
    }
}
