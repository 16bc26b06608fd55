namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>A real broker that all clients reach through a <see cref="KafkaFaultProxy"/>.</summary>
public sealed class ProxiedBroker : IAsyncLifetime
{
    public const int DefaultPartitions = 3;

    private KafkaBroker? _broker;

    public string? SkipReason { get; } = TestDependencies.Current.KafkaSkipReason;

    internal KafkaFaultProxy Proxy { get; } = new();

    public async Task InitializeAsync()
    {
        if (SkipReason is not null)
            return;
        var settings = new Dictionary<string, string> { ["num.partitions"] = $"{DefaultPartitions}" };
        _broker = await KafkaBroker.FormatNewAsync(CancellationToken.None, settings: settings);
        await File.AppendAllLinesAsync(
            _broker.SettingsFile,
            [$"advertised.listeners=PLAINTEXT://{Proxy.Address},CONTROLLER://{_broker.ControllerAddress}"]
        );
        Proxy.Start(_broker.BootstrapServers);
        await _broker.StartAsync(CancellationToken.None);
    }

    public async Task DisposeAsync()
    {
        await Proxy.DisposeAsync();
        if (_broker is not null)
            await _broker.DisposeAsync();
    }
}

[CollectionDefinition(Name)]
public sealed class ProxiedBrokerCollection : ICollectionFixture<ProxiedBroker>
{
    public const string Name = "Proxied broker";
}
