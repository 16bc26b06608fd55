using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Writes the topics, records and group offsets that a test backs up.</summary>
internal sealed class SourceKafka : IDisposable
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <param name="client">Replaces the client of the backup, which is a super user by default.</param>
    public SourceKafka(string bootstrap, ClusterClient? client = null)
    {
        Connection = new KafkaConnection { Bootstrap = bootstrap };
        Admin = new AdminClientBuilder(WithDefaults(new AdminClientConfig())).SetLogHandler(Ignore).Build();
        Client = client ?? ClusterClientFactory.Create(Connection, TimeProvider.System);
    }

    public KafkaConnection Connection { get; }

    public IAdminClient Admin { get; }

    public ClusterClient Client { get; }

    /// <summary>Creates a topic and waits until its partitions accept requests.</summary>
    /// <param name="config">Entries of the form <c>KEY=VALUE</c>.</param>
    public Task<LiveTopic> CreateTopicAsync(string name, int partitions = 1, params string[] config) =>
        CreateTopicAsync(
            new TopicSpecification
            {
                Name = name,
                NumPartitions = partitions,
                Configs = config.Select(entry => entry.Split('=')).ToDictionary(parts => parts[0], parts => parts[1]),
            }
        );

    public async Task<LiveTopic> CreateTopicAsync(TopicSpecification specification)
    {
        await Admin.CreateTopicsAsync([specification]);
        return await Eventually.GetAsync(
            async () =>
            {
                if (await FindTopicAsync(specification.Name) is not { } topic)
                    return null;
                var offsets = await Client.ListOffsetsAsync(topic.Partitions, OffsetKind.LastStable, default);
                return offsets.Values.All(offset => offset.Failure is null) ? topic : null;
            },
            $"the leaders of topic {specification.Name}"
        );
    }

    public async Task DeleteTopicAsync(string name)
    {
        await Admin.DeleteTopicsAsync([name]);
        await Eventually.TrueAsync(async () => await FindTopicAsync(name) is null, $"the deletion of topic {name}");
    }

    public async Task<LiveTopic?> FindTopicAsync(string name) =>
        (await Client.DescribeAsync([name], default)).Topics.GetValueOrDefault(name);

    public async Task<long> GetOffsetAsync(string topic, OffsetKind kind, int partition = 0)
    {
        var live = (await FindTopicAsync(topic))!.Partitions[partition];
        return (await Client.ListOffsetsAsync([live], kind, default))[live.Id].GetOrThrow();
    }

    public IProducer<byte[]?, byte[]?> CreateProducer(ProducerConfig? config = null) =>
        new ProducerBuilder<byte[]?, byte[]?>(WithDefaults(config ?? new ProducerConfig { EnableIdempotence = true }))
            .SetLogHandler(Ignore)
            .Build();

    public IConsumer<byte[]?, byte[]?> CreateConsumer(ConsumerConfig config) =>
        new ConsumerBuilder<byte[]?, byte[]?>(WithDefaults(config)).SetLogHandler(Ignore).Build();

    public IProducer<byte[]?, byte[]?> CreateTransactionalProducer(string id)
    {
        var producer = CreateProducer(new ProducerConfig { TransactionalId = id });
        producer.InitTransactions(Timeout);
        return producer;
    }

    /// <summary>Produces text values. The text before a colon, if there is one, is the key.</summary>
    public async Task ProduceAsync(string topic, int partition, params IEnumerable<string> values)
    {
        using var producer = CreateProducer();
        await ProduceAsync(producer, topic, partition, values);
    }

    /// <inheritdoc cref="ProduceAsync(string, int, IEnumerable{string})"/>
    public static Task ProduceAsync(
        IProducer<byte[]?, byte[]?> producer,
        string topic,
        int partition,
        params IEnumerable<string> values
    ) =>
        Task.WhenAll(
            values.Select(value => producer.ProduceAsync(new TopicPartition(topic, partition), ToMessage(value)))
        );

    /// <summary>
    /// Commits an offset for a group that has no members. The first commit creates the offsets topic.
    /// </summary>
    public Task CommitAsync(string group, string topic, int partition, long offset) =>
        Eventually.TrueAsync(
            async () =>
            {
                var coordinator = await Client.FindCoordinatorsAsync([group], default);
                if (coordinator[group].Failure is not null)
                    return false;
                if ((await Client.ReadGroupOffsetsAsync([group], default))[group].Failure is not null)
                    return false;
                await Admin.AlterConsumerGroupOffsetsAsync([new(group, [new(topic, partition, offset)])]);
                return true;
            },
            $"the coordinator of group {group}"
        );

    /// <summary>Reads the offsets and text values of a partition with librdkafka.</summary>
    public List<(long Offset, string Value)> Consume(string topic, int partition = 0)
    {
        using var consumer = CreateConsumer(
            new ConsumerConfig
            {
                GroupId = "reader",
                EnableAutoCommit = false,
                EnablePartitionEof = true,
                FetchWaitMaxMs = 10,
            }
        );
        consumer.Assign(new TopicPartitionOffset(topic, partition, Offset.Beginning));
        var records = new List<(long, string)>();
        while ((consumer.Consume(Timeout) ?? throw new TimeoutException()) is { IsPartitionEOF: false } result)
            records.Add((result.Offset, Encoding.UTF8.GetString(result.Message.Value ?? [])));
        return records;
    }

    public void Dispose()
    {
        Admin.Dispose();
        Client.Dispose();
    }

    private static Message<byte[]?, byte[]?> ToMessage(string value) =>
        new()
        {
            Key = value.Split(':') is [var key, _] ? Encoding.UTF8.GetBytes(key) : null,
            Value = value.EndsWith(':') ? null : Encoding.UTF8.GetBytes(value),
        };

    /// <summary>Keeps the messages of librdkafka about stopped brokers out of the test output.</summary>
    private static void Ignore(object client, LogMessage message) { }

    private ClientConfig WithDefaults(ClientConfig config)
    {
        config.BootstrapServers ??= Connection.Bootstrap;
        config.ClientId ??= "gitopskafka";
        config.AllowAutoCreateTopics = false;
        config.ReconnectBackoffMaxMs = 2000;
        return config;
    }
}
