using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.BackupProtocol;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests the backup's Kafka client on a real broker.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class FetchTests(SharedCaptureBrokers brokers)
{
    private static readonly string[] Codecs = ["gzip", "snappy", "lz4", "zstd"];

    /// <summary>Enough to span several blocks of each codec's framing.</summary>
    private static readonly string[] Values = [.. Enumerable.Range(0, 300).Select(n => $"{n}".PadRight(1000, 'x'))];

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Batches_that_librdkafka_or_the_broker_compressed_are_read(string version)
    {
        var kafka = (await brokers.GetAsync(version)).Kafka;
        foreach (var (index, codec) in Codecs.Index())
        {
            var unchanged = await kafka.CreateTopicAsync($"librdkafka.{codec}");
            var recompressed = await kafka.CreateTopicAsync($"broker.{codec}", 1, $"compression.type={codec}");
            var config = new ProducerConfig { CompressionType = Enum.Parse<CompressionType>(codec, ignoreCase: true) };
            using (var producer = kafka.CreateProducer(config))
                await SourceKafka.ProduceAsync(producer, unchanged.Name, 0, Values);
            await kafka.ProduceAsync(recompressed.Name, 0, Values);

            await AssertValuesAsync(kafka, unchanged, codec: index + 1);
            await AssertValuesAsync(kafka, recompressed, codec: index + 1);
        }
    }

    [SkippableTheory, Trait("Category", "Soak")]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Batches_that_the_Java_producer_compressed_are_read(string version)
    {
        var broker = await brokers.GetAsync(version);
        foreach (var (index, codec) in Codecs.Index())
        {
            var topic = await broker.Kafka.CreateTopicAsync($"java.{codec}");
            var run = await broker.Distribution.RunToolAsync(
                "kafka-console-producer.sh",
                string.Join('\n', Values),
                default,
                [
                    "--bootstrap-server",
                    broker.Kafka.Connection.Bootstrap,
                    "--topic",
                    topic.Name,
                    "--compression-codec",
                    codec,
                ]
            );
            run.EnsureSuccess();

            await AssertValuesAsync(broker.Kafka, topic, codec: index + 1);
        }
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Fetch_reports_gaps_truncation_and_deletion(string version)
    {
        var kafka = (await brokers.GetAsync(version)).Kafka;
        var partition = (await kafka.CreateTopicAsync("fetch.range")).Partitions[0];
        await kafka.ProduceAsync("fetch.range", 0, "a", "b", "c", "d");
        await kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset("fetch.range", 0, 2)]);

        var overtaken = new PartitionRead(partition, from: 1, end: 3);
        Assert.Equal(["c"], await ReadAsync(kafka.Client, overtaken));
        Assert.Equal([(1L, 2L)], overtaken.Gaps);

        var beyondEnd = new PartitionRead(partition, from: 9, end: 10);
        var otherEpoch = new PartitionRead(partition, from: 3, end: 4) { LastEpoch = partition.LeaderEpoch + 1 };
        Assert.Empty(await ReadAsync(kafka.Client, beyondEnd));
        Assert.Empty(await ReadAsync(kafka.Client, otherEpoch));
        Assert.True(beyondEnd.IsTruncated && otherEpoch.IsTruncated);

        await kafka.DeleteTopicAsync("fetch.range");
        await kafka.CreateTopicAsync("fetch.range");
        await kafka.ProduceAsync("fetch.range", 0, "new");
        var deleted = new PartitionRead(partition, from: 0, end: 1);
        Assert.Empty(await ReadAsync(kafka.Client, deleted));
        Assert.True(deleted.IsDeleted);
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Configuration_groups_and_ACLs_are_read(string version)
    {
        var kafka = (await brokers.GetAsync(version)).Kafka;
        await kafka.CreateTopicAsync("fetch.state", 1, "cleanup.policy=compact");
        await kafka.CommitAsync("fetch.group", "fetch.state", 0, 7);
        await kafka.Admin.CreateAclsAsync([
            new AclBinding
            {
                Pattern = new()
                {
                    Type = ResourceType.Topic,
                    Name = "fetch.",
                    ResourcePatternType = ResourcePatternType.Prefixed,
                },
                Entry = new()
                {
                    Principal = "Team:a",
                    Host = "*",
                    Operation = AclOperation.Read,
                    PermissionType = AclPermissionType.Allow,
                },
            },
        ]);

        var configurations = await kafka.Client.DescribeConfigsAsync(["fetch.state", "missing"], default);
        var configuration = Assert.Single(configurations).Value;
        Assert.Equal(["cleanup.policy"], configuration.Overrides.Keys);
        Assert.Equal("604800000", configuration.Effective["retention.ms"]);
        var listings = await kafka.Client.ListGroupsAsync(await kafka.Client.DescribeAsync([], default), default);
        Assert.Contains(Assert.Single(listings).GetOrThrow(), group => group.Id == "fetch.group");
        var offsets = await kafka.Client.ReadGroupOffsetsAsync(["fetch.group", "missing"], default);
        Assert.Equal([new CommittedOffset(new("fetch.state", 0), 7, null)], offsets["fetch.group"].GetOrThrow());
        Assert.Empty(offsets["missing"].GetOrThrow());
        await Eventually.TrueAsync(
            async () =>
                (await kafka.Client.DescribeAclsAsync(default))!.Contains(new(2, "fetch.", 4, "Team:a", "*", 3, 3)),
            "the ACL"
        );
    }

    [SkippableFact]
    public async Task Client_uses_a_renewed_certificate_without_a_restart()
    {
        var broker = await brokers.GetAsync();
        using var folder = new TempFolder("renewal");
        var file = folder.File("client.pem");
        var connection = new KafkaConnection
        {
            Bootstrap = broker.SecureBootstrap,
            CaFile = broker.CaFile,
            CertificateFile = file,
            KeyFile = file,
        };
        var properties = new Dictionary<string, string>
        {
            ["security.protocol"] = "SASL_SSL",
            ["sasl.mechanism"] = "PLAIN",
            ["sasl.username"] = CaptureBroker.User,
            ["sasl.password"] = CaptureBroker.Password,
        };
        using var client = ClusterClientFactory.Create(connection, TimeProvider.System, properties);

        var missing = await Assert.ThrowsAsync<BackupException>(() => client.DescribeAsync([], default));
        Assert.Contains(file, missing.Message, StringComparison.Ordinal);
        File.WriteAllText(file, CaptureBroker.CreateClientPem());
        var untrusted = await Assert.ThrowsAsync<BackupException>(() => client.DescribeAsync([], default));
        Assert.Equal(BackupReasons.KafkaRequestFailed, untrusted.Reason);

        File.WriteAllText(file, broker.ClientPem);
        Assert.Single((await client.DescribeAsync([], default)).Brokers);
    }

    private static async Task AssertValuesAsync(SourceKafka kafka, LiveTopic topic, int codec)
    {
        var codecs = new HashSet<int>();
        var read = new PartitionRead(topic.Partitions[0], from: 0, end: Values.Length);

        Assert.Equal(Values, await ReadAsync(kafka.Client, read, cursor => codecs.Add(cursor.Batch.Codec)));
        Assert.Contains(codec, codecs);
    }

    private static async Task<List<string>> ReadAsync(
        ClusterClient client,
        PartitionRead read,
        Action<RecordCursor>? inspect = null
    )
    {
        var values = new List<string>();
        using var fetcher = new PartitionFetcher(client, TimeProvider.System);
        await fetcher.ReadAsync([read], Collect, default);
        Assert.True(read.Failure is null || read.IsDeleted, read.Failure);
        return values;

        ValueTask Collect(PartitionRead _, RecordCursor cursor)
        {
            while (cursor.MoveNext())
            {
                values.Add(Encoding.UTF8.GetString(cursor.Value));
                inspect?.Invoke(cursor);
            }

            return ValueTask.CompletedTask;
        }
    }
}
