namespace GitOpsKafka.Tests.Integration.Connect;

/// <summary>
/// Shares a broker and a Connect worker between consecutive tests that use the same Kafka version, because both start
/// slowly. Not thread-safe.
/// </summary>
public sealed class SharedConnect : IAsyncLifetime
{
    private ConnectEnvironment? _environment;
    private string _version = "";

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_environment is not null)
            await _environment.DisposeAsync();
        _environment = null;
    }

    /// <summary>
    /// Returns the environment for the version. It may still contain the topics and connectors of earlier tests.
    /// </summary>
    internal async Task<ConnectEnvironment> GetAsync(string version)
    {
        if (_environment is not null && _version == version)
            return _environment;
        await DisposeAsync();
        _environment = await ConnectEnvironment.StartAsync(TestDependencies.Current.Kafka(version));
        _version = version;
        return _environment;
    }
}
