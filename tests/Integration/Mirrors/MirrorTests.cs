using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>Tests a mirror between two real brokers on a real Connect worker.</summary>
public sealed class MirrorTests
{
    private const string Group = "billing (eu)";

    private const string Spec = """
        {"connectRef": {"name": "mover"}, "sourceRef": {"kind": "ExternalKafkaCluster", "name": "legacy"},
         "topics": {"include": ["orders.*"], "exclude": ["*.drafts"]}, "groups": {"include": ["billing (*)"]},
         "config": {"emit.checkpoints.interval.seconds": 1, "sync.group.offsets.interval.seconds": 1}}
        """;

    private static readonly TopicPartition Partition = new(LegacyKafka.Topic, 1);

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(60);

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Mirror_copies_records_and_group_offsets_and_follows_a_rotated_credential(string version)
    {
        var kafka = MirrorEnvironment.RequireKafka(version);
        var starting = LegacyKafka.StartAsync(kafka);
        await using var target = await KafkaBroker.StartNewAsync(default, kafka);
        await using var source = await starting;
        await using var environment = new MirrorEnvironment(source.Broker, target);
        await Task.WhenAll(environment.StartConnectAsync(), Task.Run(() => FillSourceAsync(source.Broker)));
        await environment.SetSourceAsync(source.Connection);

        // The mirror names the missing Secret, and continues by itself when it exists.
        var change = environment.CommitMirrorAsync(Spec);
        var failing = await environment.MonitorUntilAsync(status => status.ConnectionError is not null, "an error");
        Assert.Equal("Secret legacy-login does not exist", failing.ConnectionError);
        var first = await ChangeCredentialAsync(environment, source.LoginOf(LegacyKafka.Users[0]), previous: null, () =>
            change
        );

        await environment.MonitorUntilAsync(
            status => status is { Lag: 0, Groups: [{ Name: Group, Synced: true, Duplicates: 0 }] },
            "the records and the group to be copied"
        );
        var topics = await environment.TargetAdmin.DescribeTopicsAsync(null, default);
        Assert.DoesNotContain("orders.drafts", topics.Keys);
        Assert.Equal(LegacyKafka.Partitions, topics[LegacyKafka.Topic].Partitions.Length);
        Assert.Equal("86400000", topics[LegacyKafka.Topic].Config["retention.ms"]);
        Assert.DoesNotContain("flush.ms", topics[LegacyKafka.Topic].Config.Keys);

        // With its configuration sync, MirrorMaker would revert this change when the rotation restarts it.
        var retention = new Dictionary<string, string?> { ["retention.ms"] = "172800000" };
        await environment.TargetAdmin.AlterTopicConfigAsync(LegacyKafka.Topic, retention, default);
        await ChangeCredentialAsync(environment, source.LoginOf(LegacyKafka.Users[1]), first, () =>
            environment.CommitMirrorAsync(Spec)
        );

        // The partition now ends with two markers and an aborted record, which must not count as lag.
        await Task.Run(() => Transact(source.Broker, ("after the rotation", true), ("aborted", false)));
        var caughtUp = await environment.MonitorUntilAsync(
            status =>
                status is { Lag: 0, Position: 6 } && status.Conditions.All(condition => condition.Status == "True"),
            "the last record to be copied"
        );

        // The group resumes after the three committed records, although the aborted one shifted the source's offsets.
        var resumed = await Task.Run(() => ReadNext(target));
        Assert.Equal(3, resumed.Offset.Value);
        Assert.Equal("after the rotation", resumed.Message.Value);
        Assert.Equal([0xff, 0], resumed.Message.Headers.GetLastBytes("trace"));
        Assert.Equal(LegacyKafka.Topic, Assert.Single(caughtUp.Topics).Name);
        topics = await environment.TargetAdmin.DescribeTopicsAsync([LegacyKafka.Topic], default);
        Assert.Equal("172800000", topics[LegacyKafka.Topic].Config["retention.ms"]);
        Assert.DoesNotContain("hunter2", await environment.ReadPublishedTextAsync(), StringComparison.Ordinal);
        Assert.Empty(await source.ReadDeniedWritesAsync());

        await environment.SetSourceAsync(source.Connection, "another-cluster");
        var moved = await environment.MonitorUntilAsync(status => status.ConnectionError is not null, "an error");
        Assert.Contains("with a new name", moved.ConnectionError, StringComparison.Ordinal);

        await environment.DeleteMirrorAsync();
        Assert.Empty(await environment.ConnectApi.DescribeConnectorsAsync(default));
        Assert.DoesNotContain("jaas", (await environment.GetSecretAsync()).Json.GetRawText(), StringComparison.Ordinal);
    }

    /// <summary>Sets the source's credential, and checks that the change waits until the kubelet has mounted it.</summary>
    /// <returns>The new revision of the Secret.</returns>
    private static async Task<string> ChangeCredentialAsync(
        MirrorEnvironment environment,
        Dictionary<string, string> login,
        string? previous,
        Func<Task> apply
    )
    {
        await environment.SetLoginAsync(login);
        var written = await environment.MonitorUntilAsync(
            status => status.Connection?.Revision != previous,
            "a new revision"
        );
        var change = apply();
        await environment.MonitorUntilAsync(WaitsForKubelet, "Connect to reject the revision");
        await environment.MountSecretAsync();
        await change;
        return written.Connection!.Revision;
    }

    private static bool WaitsForKubelet(KafkaMirrorStatus status) =>
        status.Conditions.Any(condition => condition.Message.Contains("kubelet", StringComparison.Ordinal));

    /// <summary>Writes an aborted record and three others, and commits the group at the end.</summary>
    private static async Task FillSourceAsync(KafkaBroker broker)
    {
        Transact(broker, ("aborted", false));
        using var consumer = CreateConsumer(broker);
        await Eventually.TrueAsync(
            () => Task.FromResult(consumer.QueryWatermarkOffsets(Partition, RequestTimeout).High.Value == 2),
            "the abort marker"
        );
        await ProduceAsync(broker, "first", "second", null);
        consumer.Commit([new TopicPartitionOffset(Partition, 5)]);
    }

    /// <summary>Writes each record in its own transaction.</summary>
    private static void Transact(KafkaBroker broker, params (string Value, bool IsCommitted)[] records)
    {
        var config = new ProducerConfig { BootstrapServers = broker.BootstrapServers, TransactionalId = "checkout" };
        using var producer = new ProducerBuilder<Null, string?>(config).SetLogHandler((_, _) => { }).Build();
        producer.InitTransactions(RequestTimeout);
        foreach (var (value, isCommitted) in records)
        {
            producer.BeginTransaction();
            producer.Produce(Partition, MessageOf(value));
            Assert.Equal(0, producer.Flush(RequestTimeout));
            if (isCommitted)
                producer.CommitTransaction(RequestTimeout);
            else
                producer.AbortTransaction(RequestTimeout);
        }
    }

    private static Message<Null, string?> MessageOf(string? value) =>
        new()
        {
            Value = value,
            Headers = new Headers { { "trace", [0xff, 0] } },
        };

    private static async Task ProduceAsync(KafkaBroker broker, params string?[] values)
    {
        var config = new ProducerConfig { BootstrapServers = broker.BootstrapServers };
        using var producer = new ProducerBuilder<Null, string?>(config).Build();
        foreach (var value in values)
            await producer.ProduceAsync(Partition, MessageOf(value));
    }

    private static ConsumeResult<Ignore, string> ReadNext(KafkaBroker broker)
    {
        using var consumer = CreateConsumer(broker);
        consumer.Assign(Partition);
        return consumer.Consume(RequestTimeout);
    }

    private static IConsumer<Ignore, string> CreateConsumer(KafkaBroker broker) =>
        new ConsumerBuilder<Ignore, string>(
            new ConsumerConfig
            {
                BootstrapServers = broker.BootstrapServers,
                GroupId = Group,
                EnableAutoCommit = false,
                AutoOffsetReset = AutoOffsetReset.Error,
            }
        ).Build();
}
