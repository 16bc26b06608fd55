namespace GitOpsKafka.Tests.Integration.Migration;

/// <summary>
/// The product, and the broker that stands in for the pods of the KafkaCluster <c>legacy-new</c>. Each rehearsal gets
/// its own servers, because all sections of the guide use the same names.
/// </summary>
public sealed class MigrationServers : IAsyncLifetime
{
    private SecuredKafka? _newCluster;

    public LivePlatform Platform { get; } = new LivePlatform();

    internal SecuredKafka NewCluster => _newCluster!;

    public async Task InitializeAsync()
    {
        if (Platform.SkipReason is not null)
            return;
        _newCluster = await SecuredKafka.StartAsync();
        Platform.ExtraArguments =
        [
            "--Kafka:Bootstrap:KafkaCluster/streaming/legacy-new",
            _newCluster.Broker.BootstrapServers,
        ];
        await Platform.InitializeAsync();
    }

    public async Task DisposeAsync()
    {
        await Platform.DisposeAsync();
        if (_newCluster is not null)
            await _newCluster.DisposeAsync();
    }
}
