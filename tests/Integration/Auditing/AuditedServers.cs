namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>
/// A platform with a console, whose brokers no other test writes to. Two further brokers with the standard authorizer
/// stand in for the KafkaCluster <see cref="ClusterName"/>.
/// </summary>
public sealed class AuditedServers : IAsyncLifetime
{
    public const string ClusterName = "audited";

    private KafkaBrokers? _brokers;
    private ConsoleProcess? _console;

    public LivePlatform Platform { get; } = new LivePlatform();

    public KafkaBrokers Brokers => _brokers!;

    internal ConsoleProcess Console => _console!;

    public async Task InitializeAsync()
    {
        if (Platform.SkipReason is not null)
            return;
        var kafka = TestDependencies.Current.Kafka(null);
        _brokers = await KafkaBrokers.FormatForPodsAsync(2, kafka, "YXVkaXRlZC1icm9rZXJzLg", default);
        string[] authorization =
        [
            "",
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users=User:ANONYMOUS",
        ];
        foreach (var node in _brokers.Nodes)
            await File.AppendAllLinesAsync(node.SettingsFile, authorization);
        await Task.WhenAll(_brokers.Nodes.Select(node => node.StartAsync(default)));
        Platform.ExtraArguments =
        [
            $"--Kafka:Bootstrap:KafkaCluster/{ClusterName}/{ClusterName}={_brokers.BootstrapServers}",
        ];
        Platform.WorkerArguments = ["--Worker:DependencyTimeout=00:00:10"];
        await Platform.InitializeAsync();
        _console = new ConsoleProcess(Platform);
        await _console.StartAsync();
    }

    public async Task DisposeAsync()
    {
        if (_console is not null)
            await _console.DisposeAsync();
        await Platform.DisposeAsync();
        if (_brokers is not null)
            await _brokers.DisposeAsync();
    }
}

[CollectionDefinition(Name)]
public sealed class AuditedCollection : ICollectionFixture<AuditedServers>
{
    public const string Name = "A platform with a console";
}
