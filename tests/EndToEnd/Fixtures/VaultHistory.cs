using Confluent.Kafka;
using Confluent.Kafka.Admin;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// The tiered, the compacted and the transactional topic of the <c>vault</c> cluster, with a consumer group and a share
/// group. It uses only librdkafka and Kafka's own tools. Not thread-safe.
/// </summary>
internal sealed class VaultHistory(VaultClients clients)
{
    public const string Tiered = "vault.archive";
    public const string Compacted = "vault.balances";
    public const string Transactional = "vault.transfers";

    private const string ConsumerGroup = "clearing";
    private const string ShareGroup = "teller-queue";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private static readonly List<string> Statements = Numbered("statement", 500);
    private static readonly List<string> Balances = Numbered("balance", 500);
    private static readonly List<string> Transfers = Numbered("transfer", 40);

    private static readonly ConfigResource ShareGroupResource = new() { Type = ResourceType.Group, Name = ShareGroup };

    private static readonly Dictionary<string, string> ShareGroupConfig = new()
    {
        ["share.auto.offset.reset"] = "earliest",
        ["share.isolation.level"] = "read_committed",
        ["share.record.lock.duration.ms"] = "45000",
    };

    /// <summary>Returns whether the broker has applied the topics and the ACLs that the controller accepted.</summary>
    public bool AreTopicsVisible()
    {
        using var admin = CreateAdmin();
        var visible = admin.GetMetadata(Timeout).Topics.Select(topic => topic.Topic).ToHashSet();
        return visible.IsSupersetOf([Tiered, Compacted, Transactional]);
    }

    /// <summary>Writes the records, and leaves each group in the middle of the transactional topic.</summary>
    public async Task WriteAsync()
    {
        using var producer = CreateProducer(transactionalId: null);
        // Records that are more than segment.ms apart close a segment, which Kafka can then compact or offload.
        var longAgo = new Timestamp(DateTimeOffset.UtcNow.AddDays(-8));
        await SendAsync(producer, Tiered, Statements[..^1], longAgo);
        await SendAsync(producer, Tiered, Statements[^1..]);
        await SendAsync(producer, Compacted, [.. Numbered("outdated", 300), .. Balances[..^1]], longAgo);
        await SendAsync(producer, Compacted, Balances[^1..]);

        using var transactional = CreateProducer("teller-transfers");
        transactional.InitTransactions(Timeout);
        await AbortAndCommitAsync(transactional, Transfers[..15]);
        await ConfigureShareGroupAsync();
        Assert.Equal(Transfers[..15], await ReadSharedAsync(15));
        await AbortAndCommitAsync(transactional, Transfers[15..]);
        Assert.Equal(Transfers[..25], clients.ReadNext(ConsumerGroup, 25, Transactional));
    }

    public bool IsCompacted() => clients.ReadAll(Compacted).SequenceEqual(Balances);

    /// <summary>Checks that exactly the committed records exist, and that each group gets those it has not read.</summary>
    public async Task AssertRestoredAsync()
    {
        Assert.Equal(Statements, clients.ReadAll(Tiered));
        Assert.Equal(Balances, clients.ReadAll(Compacted));
        Assert.Equal(Transfers, clients.ReadAll(Transactional));
        Assert.Equal(Transfers[25..], clients.ReadNext(ConsumerGroup, 15, Transactional));
        Assert.Equal(Transfers[15..], await ReadSharedAsync(25));

        using var admin = CreateAdmin();
        var config = Assert.Single(await admin.DescribeConfigsAsync([ShareGroupResource])).Entries;
        Assert.All(ShareGroupConfig, entry => Assert.Equal(entry.Value, config[entry.Key].Value));
    }

    private static List<string> Numbered(string text, int count) =>
        [.. Enumerable.Range(0, count).Select(number => $"{text} {number}")];

    /// <summary>Sends values with their numbers as keys.</summary>
    private static async Task SendAsync(
        IProducer<string, string> producer,
        string topic,
        List<string> values,
        Timestamp time = default
    ) =>
        await Task.WhenAll(
            values.Select(value =>
                producer.ProduceAsync(
                    topic,
                    new()
                    {
                        Key = value.Split(' ')[1],
                        Value = value,
                        Timestamp = time,
                    }
                )
            )
        );

    /// <summary>The aborted records are not restored, so the offsets of the groups have to be translated.</summary>
    private static async Task AbortAndCommitAsync(IProducer<string, string> producer, List<string> committed)
    {
        producer.BeginTransaction();
        await SendAsync(producer, Transactional, Numbered("aborted", 3));
        producer.AbortTransaction();
        producer.BeginTransaction();
        await SendAsync(producer, Transactional, committed);
        producer.CommitTransaction();
    }

    private async Task ConfigureShareGroupAsync()
    {
        using var admin = CreateAdmin();
        var entries = ShareGroupConfig.Select(entry => new ConfigEntry
        {
            Name = entry.Key,
            Value = entry.Value,
            IncrementalOperation = AlterConfigOpType.Set,
        });
        await admin.IncrementalAlterConfigsAsync(new() { [ShareGroupResource] = [.. entries] });
    }

    private Task<string[]> ReadSharedAsync(int count) =>
        new JavaClient(clients.Connection(), Transactional).ReadSharedAsync(ShareGroup, count);

    private IAdminClient CreateAdmin() =>
        new AdminClientBuilder(clients.Connection()).SetLogHandler((_, _) => { }).Build();

    private IProducer<string, string> CreateProducer(string? transactionalId)
    {
        var config = new ProducerConfig(clients.Connection())
        {
            EnableIdempotence = true,
            CompressionType = CompressionType.Lz4,
            TransactionalId = transactionalId,
        };
        return new ProducerBuilder<string, string>(config).SetLogHandler((_, _) => { }).Build();
    }
}
