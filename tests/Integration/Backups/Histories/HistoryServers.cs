namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>A source cluster of three nodes with tiered storage, an S3 server, and a broker to restore to.</summary>
public sealed class HistoryServers : IAsyncLifetime
{
    internal static string? SkipReason =>
        TestDependencies.Current.KafkaSkipReason ?? TestDependencies.Current.SeaweedSkipReason;

    internal TieredStorage Tiered { get; private set; } = null!;

    internal KafkaBrokers Source { get; private set; } = null!;

    internal SeaweedServer Store { get; private set; } = null!;

    /// <summary>The target starts while the first histories run.</summary>
    internal Task<KafkaBroker> Target { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (SkipReason is not null)
            return;
        await Task.WhenAll(StartStoreAsync(), StartSourceAsync());
        var settings = new Dictionary<string, string>
        {
            ["broker.session.timeout.ms"] = "60000",
            ["offsets.topic.num.partitions"] = "1",
            ["log.index.size.max.bytes"] = "65536",
            // Compaction must not change the restored records before they are compared.
            ["log.cleaner.backoff.ms"] = "86400000",
        };
        Target = KafkaBroker.StartNewAsync(default, settings: settings);
    }

    public async Task DisposeAsync()
    {
        if (Source is not null)
            await Source.DisposeAsync();
        if (Store is not null)
            await Store.DisposeAsync();
        Tiered?.Dispose();
        if (Target is not null)
            await (await Target).DisposeAsync();
    }

    private async Task StartStoreAsync() => Store = await SeaweedServer.StartAsync(TestDependencies.Current, default);

    private async Task StartSourceAsync()
    {
        Tiered = await TieredStorage.CreateAsync(TestDependencies.Current.Kafka(), default);
        var settings = new Dictionary<string, string>(Tiered.BrokerSettings)
        {
            ["rlmm.config.remote.log.metadata.topic.replication.factor"] = "3",
            ["auto.leader.rebalance.enable"] = "false",
            ["broker.session.timeout.ms"] = "5000",
            // A follower adds a new partition only to its next fetch.
            ["replica.fetch.wait.max.ms"] = "100",
            ["replica.fetch.backoff.ms"] = "200",
            ["log.index.size.max.bytes"] = "65536",
            ["log.cleaner.backoff.ms"] = "200",
            ["log.segment.delete.delay.ms"] = "5000",
        };
        Source = await KafkaBrokers.StartAsync(3, default, settings: settings);
    }
}
