using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Cli.Run.Broker;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.TestCluster;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests the embedded broker, with librdkafka as the client.</summary>
public sealed class EmbeddedBrokerTests
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);
    private static readonly TopicPartition First = new(BusOptions.DefaultTopic, 0);

    [Theory]
    [InlineData("security.protocol", "PLAINTEXT")]
    [InlineData("sasl.password", "wrong")]
    public async Task Client_without_the_password_neither_reads_nor_writes(string property, string value)
    {
        await using var platform = new EmbeddedPlatform(TimeProvider.System);
        var config = ConfigOf(platform.BusOptions);
        config[property] = value;
        config["message.timeout.ms"] = "1000";
        using var producer = new ProducerBuilder<Null, string>(config).SetLogHandler((_, _) => { }).Build();
        using var admin = new DependentAdminClientBuilder(producer.Handle).Build();

        var write = producer.ProduceAsync(First, new() { Value = "event" });

        Assert.Throws<KafkaException>(() => admin.GetMetadata(TimeSpan.FromSeconds(1)));
        await Assert.ThrowsAnyAsync<KafkaException>(() => write);
        var reader = new AuditLogReader(platform.BusOptions, NullLogger<AuditLogReader>.Instance);
        Assert.Equal([0L, 0L, 0L, 0L], (await reader.GetEndOffsetsAsync(CancellationToken.None)).Values);
    }

    [Theory]
    [InlineData("7FFFFFFF")] // too large
    [InlineData("0000000100")] // a truncated header
    [InlineData("0000001F0001000400000001FFFFFFFFFFFF0000000000000001001000000000000000")] // a fetch
    public async Task Request_before_the_login_closes_the_connection(string request)
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System);
        using var client = new TcpClient();
        using var timeout = new CancellationTokenSource(Deadline / 2);
        await client.ConnectAsync(IPEndPoint.Parse(broker.CreateOptions("unused").BootstrapServers), timeout.Token);

        await client.GetStream().WriteAsync(Convert.FromHexString(request), timeout.Token);

        Assert.Equal(0, await client.GetStream().ReadAsync(new byte[1], timeout.Token));
    }

    [Theory]
    [InlineData(true, "b")]
    [InlineData(false, "c")]
    public async Task Restarted_broker_never_delivers_a_handled_record_again(bool hasOffsets, string expected)
    {
        using var folder = new TempFolder("topic");
        await StoreAsync(folder, commit: 1);
        if (!hasOffsets)
            File.Delete(folder.File("0.offsets"));

        await using var broker = new EmbeddedBroker(TimeProvider.System, directory: folder.Path);
        var options = broker.CreateOptions("unused");
        await ProduceAsync(options, [(0, "c")]);
        using var consumer = CreateConsumer(options);
        consumer.Assign(First);

        Assert.Equal(expected, consumer.Consume(Deadline).Message.Value);
    }

    [Fact]
    public async Task Batch_that_a_crash_cut_at_any_byte_is_set_aside()
    {
        using var folder = new TempFolder("topic");
        await StoreAsync(folder, commit: 1);
        var whole = await File.ReadAllBytesAsync(folder.File("0.log"));
        var second = whole.Length / 2;

        foreach (var length in Enumerable.Range(second, second))
        {
            foreach (var padding in new[] { 0, whole.Length - length })
            {
                byte[] content = [.. whole[..length], .. new byte[padding]];
                await File.WriteAllBytesAsync(folder.File("0.log"), content);
                using var partition = new BrokerPartition();

                partition.Open(folder.File("0"));

                // The last bytes of a record are zeros anyway.
                var isWhole = content.SequenceEqual(whole);
                Assert.Equal(isWhole ? 2 : 1, partition.End);
                Assert.Equal(isWhole ? whole.Length : second, new FileInfo(folder.File("0.log")).Length);
            }
        }
    }

    [Theory]
    [InlineData(8)] // the length
    [InlineData(65)] // a record
    public async Task Damaged_log_is_reported_and_not_truncated(int position)
    {
        using var folder = new TempFolder("topic");
        await StoreAsync(folder, commit: 1);
        var content = await File.ReadAllBytesAsync(folder.File("0.log"));
        content[position] ^= 1;
        await File.WriteAllBytesAsync(folder.File("0.log"), content);

        var failure = Assert.Throws<IOException>(() => new EmbeddedBroker(TimeProvider.System, directory: folder.Path));

        Assert.Contains("0.log is damaged after byte 0", failure.Message, StringComparison.Ordinal);
        Assert.Equal(content, await File.ReadAllBytesAsync(folder.File("0.log")));
    }

    [Fact]
    public async Task Group_continues_at_its_committed_offset()
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System);
        var options = broker.CreateOptions("unused");
        await ProduceAsync(options, [(0, "a"), (0, "b")]);

        foreach (var expected in new[] { "a", "b" })
        {
            using var consumer = CreateConsumer(options);
            consumer.Subscribe(options.Topic);
            Assert.Equal(expected, consumer.Consume(Deadline).Message.Value);
            consumer.Close();
        }
    }

    [Fact]
    public async Task Offsets_are_found_by_time()
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System);
        var options = broker.CreateOptions("unused");
        await ProduceAsync(options, [(0, "a"), (0, "b")]);
        using var consumer = CreateConsumer(options);

        Assert.Equal(new Offset(1), consumer.OffsetsForTimes([new(First, TimeOf(1))], Deadline)[0].Offset);
        Assert.Equal(Offset.End, consumer.OffsetsForTimes([new(First, TimeOf(2))], Deadline)[0].Offset);
    }

    [Fact]
    public async Task Large_events_fit_the_receive_limit_of_a_client()
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System);
        var options = broker.CreateOptions("unused");
        var value = new string('x', 900_000);
        await ProduceAsync(options, [(0, value), (0, value), (1, value)]);
        options.Kafka["fetch.max.bytes"] = "1000000";
        options.Kafka["receive.message.max.bytes"] = "1000512";
        using var consumer = CreateConsumer(options);

        consumer.Subscribe(options.Topic);

        for (var count = 0; count < 3; count++)
            Assert.Equal(value, consumer.Consume(Deadline).Message.Value);
        consumer.Close();
    }

    [Fact]
    public void Partition_stores_a_retry_once_and_deletes_its_oldest_batches()
    {
        using var partition = new BrokerPartition(retentionBytes: 150);
        byte[] sequences = [0, 1, 1, 2];

        var offsets = Array.ConvertAll(sequences, number => partition.Append([.. new byte[56], number, 0, 0, 0, 1]));

        Assert.Equal("0 1 1 2", string.Join(' ', offsets));
        Assert.Equal((1L, 3L), (partition.Start, partition.End));
    }

    [Fact]
    public void Retry_is_stored_once_after_many_batches_of_another_producer()
    {
        using var partition = new BrokerPartition();
        partition.Append(Batch(producer: 1, sequence: 0));
        for (byte number = 0; number < 10; number++)
            partition.Append(Batch(producer: 2, number));

        Assert.Equal(0L, partition.Append(Batch(producer: 1, sequence: 0)));
        Assert.Equal(11L, partition.End);

        static byte[] Batch(byte producer, byte sequence) =>
            [.. new byte[50], producer, .. new byte[5], sequence, 0, 0, 0, 1];
    }

    [Fact]
    public async Task Event_above_the_default_size_limit_is_delivered()
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System);
        var options = broker.CreateOptions("unused");
        options.Kafka["message.max.bytes"] = "10000000";
        await ProduceAsync(options, [(0, new string('x', 9_000_000))]);
        using var consumer = CreateConsumer(options);

        consumer.Subscribe(options.Topic);

        Assert.Equal(9_000_000, consumer.Consume(Deadline).Message.Value.Length);
        consumer.Close();
    }

    [Fact]
    public async Task Idle_connections_are_limited_and_do_not_block_a_login()
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System);
        var options = broker.CreateOptions("unused");
        using var timeout = new CancellationTokenSource(Deadline / 2);
        var clients = Enumerable.Range(0, 130).Select(_ => new TcpClient()).ToList();
        try
        {
            foreach (var client in clients)
                await client.ConnectAsync(IPEndPoint.Parse(options.BootstrapServers), timeout.Token);

            var failure = await Record.ExceptionAsync(async () =>
                await clients[0].GetStream().ReadExactlyAsync(new byte[1], timeout.Token)
            );

            Assert.True(failure is IOException, $"the oldest connection stayed open: {failure}");
            await ProduceAsync(options, [(0, "a")]);
        }
        finally
        {
            clients.ForEach(client => client.Dispose());
        }
    }

    [Fact]
    public async Task Read_since_a_time_omits_the_earlier_records_of_a_batch()
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System);
        var options = broker.CreateOptions("unused");
        var config = new ProducerConfig(ConfigOf(options)) { LingerMs = 10_000 };
        using var producer = new ProducerBuilder<Null, string>(config).SetLogHandler((_, _) => { }).Build();
        for (var index = 0; index < 3; index++)
            producer.Produce(First, new() { Value = "event", Timestamp = TimeOf(index) });
        Assert.Equal(0, producer.Flush(Deadline));
        var source = new KafkaAuditLogSource(
            new AuditLogReader(options, NullLogger<AuditLogReader>.Instance),
            new EventTopicTarget(options.BootstrapServers, options.Topic, options.Kafka)
        );
        var since = new DateTimeOffset(TimeOf(1).UtcDateTime);
        using var timeout = new CancellationTokenSource(Deadline);

        var listed = await source.ReadAsync(since, timeout.Token).ToListAsync();
        var followed = await source.FollowAsync(since, timeout.Token).FirstAsync();

        Assert.Equal([1L, 2L], listed.Select(record => record.Offset));
        Assert.Equal(1L, followed.Offset);
    }

    /// <summary>Stores two batches of the same size in the first partition, and commits an offset.</summary>
    private static async Task StoreAsync(TempFolder folder, long commit)
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System, directory: folder.Path);
        var options = broker.CreateOptions("unused");
        await ProduceAsync(options, [(0, "a"), (0, "b")]);
        using var consumer = CreateConsumer(options);
        consumer.Commit([new TopicPartitionOffset(First, commit)]);
    }

    private static Timestamp TimeOf(int index) => new(DateTimeOffset.UnixEpoch.AddDays(1 + index));

    private static Dictionary<string, string> ConfigOf(BusOptions options) =>
        new(options.Kafka, StringComparer.Ordinal) { ["bootstrap.servers"] = options.BootstrapServers };

    private static async Task ProduceAsync(BusOptions options, (int Partition, string Value)[] records)
    {
        var config = new ProducerConfig(ConfigOf(options)) { EnableIdempotence = true, MessageTimeoutMs = 30_000 };
        using var producer = new ProducerBuilder<Null, string>(config).SetLogHandler((_, _) => { }).Build();
        foreach (var (index, (partition, value)) in records.Index())
        {
            var message = new Message<Null, string> { Value = value, Timestamp = TimeOf(index) };
            await producer.ProduceAsync(new TopicPartition(options.Topic, partition), message);
        }
    }

    private static IConsumer<Null, string> CreateConsumer(BusOptions options) =>
        new ConsumerBuilder<Null, string>(
            new ConsumerConfig(ConfigOf(options))
            {
                GroupId = "worker",
                AutoOffsetReset = AutoOffsetReset.Earliest,
                CheckCrcs = true,
            }
        ).Build();
}
