using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;
using GitOpsKafka.Clients.Kafka.Protocol.Replicas;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Tests.Integration.Backups;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>
/// Sends a request in each of its versions to a real broker, which would otherwise negotiate only the newest one.
/// </summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RequestVersionTests(SharedCaptureBrokers brokers)
{
    [SkippableFact]
    public async Task Metadata_has_the_leaders_in_every_version_and_topic_ids_from_version_10()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var created = await kafka.CreateTopicAsync("versions.metadata", partitions: 2);

        foreach (
            var (version, cluster) in await SendEachAsync(kafka, MetadataMessage.ForLeaders(["missing", created.Name]))
        )
        {
            var topic = Assert.Single(cluster.Topics.Values);
            Assert.Equal((created.Name, version >= 10 ? created.Id : Guid.Empty), (topic.Name, topic.Id));
            Assert.Equal(
                [kafka.Connection.Bootstrap, kafka.Connection.Bootstrap],
                topic.Partitions.Select(partition => $"{partition.Leader!.Host}:{partition.Leader.Port}")
            );
        }
    }

    [SkippableFact]
    public async Task Module_can_send_a_read_that_the_client_does_not_know_but_no_write()
    {
        var bootstrap = (await brokers.GetAsync()).Kafka.Connection.Bootstrap;
        var timeout = TimeSpan.FromSeconds(30);
        using var admin = new KafkaAdmin(bootstrap, timeout);
        var before = await admin.QueryAsync(TransactionsMessage.Count, default);
        var config = new ProducerConfig { BootstrapServers = bootstrap, TransactionalId = "versions.viewer" };
        using var producer = new ProducerBuilder<Null, Null>(config).Build();

        producer.InitTransactions(timeout);

        Assert.Equal(before + 1, await admin.QueryAsync(TransactionsMessage.Count, default));
        await Assert.ThrowsAsync<ArgumentException>(() =>
            admin.QueryAsync(DeleteTopicsMessage.ByName(["versions.missing"], timeout), default)
        );
    }

    [SkippableFact]
    public async Task Another_client_reads_what_each_version_of_Produce_has_written()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var partition = (await kafka.CreateTopicAsync("versions.produce")).Partitions[0].Id;
        using var batch = new RecordBatch(partition, firstOrdinal: 0, 256, 256);
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        batch.TryAppend(
            new RecordContent
            {
                Timestamp = now,
                IsKeyNull = true,
                Value = "order"u8,
                Headers = [0],
            }
        );
        batch.Seal(ProducerIdentity.None);

        var responses = await SendEachAsync(kafka, ProduceMessage.Create([batch], new byte[16]));

        Assert.Equal([0, 1, 2], responses.Values.Select(response => response.Partitions[partition].BaseOffset));
        Assert.Equal([(0, "order"), (1, "order"), (2, "order")], kafka.Consume(partition.Topic));
    }

    [SkippableFact]
    public async Task Fetch_omits_aborted_records_in_every_version()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var topic = await kafka.CreateTopicAsync("versions.fetch", partitions: 2);
        using var producer = kafka.CreateTransactionalProducer(topic.Name);
        producer.BeginTransaction();
        await SourceKafka.ProduceAsync(producer, topic.Name, 1, "aborted");
        producer.AbortTransaction();
        await kafka.ProduceAsync(topic.Name, 1, "committed");
        await Eventually.TrueAsync(
            async () => await kafka.GetOffsetAsync(topic.Name, OffsetKind.LastStable, 1) == 3,
            "the marker"
        );
        var reads = topic.Partitions.Select(partition => new PartitionRead(partition, 0, long.MaxValue)).ToList();

        foreach (var response in (await SendEachAsync(kafka, FetchMessage.ByIdOrName(reads, 1 << 16))).Values)
        {
            Assert.Empty(ValuesOf(response.Find(topic.Partitions[0])!));
            Assert.Equal(["committed"], ValuesOf(response.Find(topic.Partitions[1])!));
        }
    }

    [SkippableFact]
    public async Task Offsets_and_replica_sizes_are_the_same_in_every_version()
    {
        var broker = await brokers.GetAsync();
        var kafka = broker.Kafka;
        var topic = (await kafka.CreateTopicAsync("versions.offsets")).Name;
        var partition = new PartitionId(topic, 0);
        await kafka.ProduceAsync(topic, 0, "first", "second", "third");
        await kafka.CommitAsync("versions", topic, 0, 2);
        var segment = new DirectoryInfo(Path.Combine(broker.DataFolder, $"{partition}")).GetFiles("*.log").Single();

        var ends = await SendEachAsync(kafka, ListOffsetsMessage.Create([(partition, 0)], ListOffsetsMessage.Latest));
        var groups = await SendEachAsync(kafka, GroupMessages.FetchOffsets(["versions"]));
        var directories = await SendEachAsync(kafka, LogDirsMessage.WithReplicas);

        Assert.All(ends.Values, end => Assert.Equal(3, end[partition].GetOrThrow().Offset));
        Assert.All(groups.Values, group => Assert.Equal([new(partition, 2, null)], group["versions"].GetOrThrow()));
        foreach (var (version, listed) in directories)
        {
            var directory = Assert.Single(listed);
            Assert.Equal(segment.Length, directory.Replicas.Single(replica => replica.Partition == partition).Bytes);
            Assert.Equal(version >= 4, directory.LogDir.UsedRatio is not null);
        }
    }

    [SkippableTheory]
    [InlineData(5, 2, 4)]
    [InlineData(6, 3, 5)]
    [InlineData(7, 3, 6)]
    public async Task Another_client_sees_the_topic_writes_of_every_version(short create, short expand, short delete)
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var (name, timeout) = ($"versions.topic.{create}", TimeSpan.FromSeconds(20));
        using var other = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = kafka.Connection.Bootstrap }
        ).Build();
        var topic = new NewTopic(name, 2, 1, new Dictionary<string, string> { ["retention.ms"] = "60000" });

        var created = await SendAsync(
            CreateTopicsMessage.Create([topic with { Name = "not valid" }, topic], timeout, validateOnly: false),
            create
        );
        await AwaitPartitionsAsync(2);
        var expanded = await SendAsync(
            CreatePartitionsMessage.Create([("missing", 3), (name, 3)], timeout, validateOnly: false),
            expand
        );
        await AwaitPartitionsAsync(3);
        var deleted = await SendAsync(DeleteTopicsMessage.ByName(["missing", name], timeout), delete);
        await AwaitPartitionsAsync(null);

        Assert.Equal("60000", created.Single(result => result.Topic == name).Config["retention.ms"]);
        Assert.Equal(ErrorCode.TopicException, created.Single(result => result.Topic == "not valid").Error.Code);
        (string, ErrorCode)[] expected = [("missing", ErrorCode.UnknownTopicOrPart), (name, ErrorCode.NoError)];
        Assert.Equal(expected, expanded.Select(result => (result.Topic, result.Error.Code)).Order());
        Assert.Equal(expected, deleted.Select(result => (result.Topic, result.Error.Code)).Order());

        Task<T> SendAsync<T>(BrokerRequest<T> request, short version) =>
            kafka.Client.SendAnyAsync(request with { Versions = new(request.Versions.Key, version, version) }, default);

        Task AwaitPartitionsAsync(int? count) =>
            Eventually.TrueAsync(
                () =>
                    Task.FromResult(
                        other.GetMetadata(timeout).Topics.Find(found => found.Topic == name)?.Partitions.Count == count
                    ),
                $"the partitions of {name}"
            );
    }

    private static async Task<SortedDictionary<short, T>> SendEachAsync<T>(SourceKafka kafka, BrokerRequest<T> request)
    {
        var responses = new SortedDictionary<short, T>();
        for (var version = request.Versions.MinVersion; version <= request.Versions.MaxVersion; version++)
        {
            var pinned = request with { Versions = new ApiRange(request.Versions.Key, version, version) };
            responses[version] = await kafka.Client.SendAnyAsync(pinned, default);
        }

        Assert.True(responses.Count > 1, $"{request.Versions.Key} has only one version.");
        return responses;
    }

    private static List<string> ValuesOf(FetchedPartition fetched)
    {
        Assert.Equal(ErrorCode.NoError, fetched.Error);
        using var cursor = new RecordCursor(decompressor: null);
        cursor.Reset(fetched.Batches, fetched.Aborted, 0, long.MaxValue);
        var values = new List<string>();
        while (cursor.MoveNext())
            values.Add(Encoding.UTF8.GetString(cursor.Value));
        return values;
    }
}
