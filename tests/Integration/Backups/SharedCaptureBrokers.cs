namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Starts one broker for each Kafka version that the tests of a collection request. Not thread-safe.</summary>
public sealed class SharedCaptureBrokers : IAsyncLifetime
{
    public const string Collection = "Backup capture";

    private readonly Dictionary<string, CaptureBroker> _brokers = [];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var broker in _brokers.Values)
            await broker.DisposeAsync();
    }

    /// <summary>Returns the broker, which has the topics and groups of earlier tests.</summary>
    internal async Task<CaptureBroker> GetAsync(string version = "4.3.1")
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        if (!_brokers.TryGetValue(version, out var broker))
            _brokers[version] = broker = await CaptureBroker.StartAsync(TestDependencies.Current.Kafka(version));
        return broker;
    }
}

[CollectionDefinition(SharedCaptureBrokers.Collection)]
public sealed class SharedCaptureBrokersDefinition : ICollectionFixture<SharedCaptureBrokers>;
