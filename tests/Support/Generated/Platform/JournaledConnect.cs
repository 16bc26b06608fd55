using GitOpsKafka.Cli.Simulation.Connect;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Sends the requests of a process to a simulated Connect cluster, and records its writes.</summary>
/// <param name="connect">Returns the server for one request. It receives whether the request is a write.</param>
internal sealed class JournaledConnect(
    Func<bool, Task<(string Name, SimulatedConnect Server)>> connect,
    WriteJournal journal
) : IConnectApi
{
    public Task ProbeAsync(CancellationToken cancellationToken) => DescribeConnectorsAsync(cancellationToken);

    public Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(
        CancellationToken cancellationToken
    ) => ReadAsync(server => server.DescribeConnectorsAsync(cancellationToken));

    public Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken) =>
        ReadAsync(server => server.DescribePluginsAsync(cancellationToken));

    public Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => ReadAsync(server => server.ValidateConnectorAsync(config, cancellationToken));

    public Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(
        string name,
        CancellationToken cancellationToken
    ) => ReadAsync(server => server.DescribeOffsetsAsync(name, cancellationToken));

    public Task ChangeOffsetsAsync(
        string name,
        IReadOnlyList<ConnectorOffset>? offsets,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "change-offsets",
            name,
            server => server.ChangeOffsetsAsync(name, offsets, cancellationToken),
            cancellationToken
        );

    public Task CreateConnectorAsync(
        string name,
        ConnectorState state,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "create-connector",
            name,
            server => server.CreateConnectorAsync(name, state, config, cancellationToken),
            cancellationToken
        );

    public Task ConfigureConnectorAsync(
        string name,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "configure-connector",
            name,
            server => server.ConfigureConnectorAsync(name, config, cancellationToken),
            cancellationToken
        );

    public Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
        WriteAsync(
            "set-connector-state",
            name,
            server => server.SetStateAsync(name, state, cancellationToken),
            cancellationToken
        );

    public Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
        WriteAsync(
            "restart-connector",
            name,
            server => server.RestartFailedAsync(name, cancellationToken),
            cancellationToken
        );

    public Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
        WriteAsync(
            "delete-connector",
            name,
            server => server.DeleteConnectorAsync(name, cancellationToken),
            cancellationToken
        );

    public async Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
        await (await connect(true)).Server.SetLoggerAsync(name, level, cancellationToken);

    private async Task<T> ReadAsync<T>(Func<SimulatedConnect, Task<T>> read) =>
        await read((await connect(false)).Server);

    /// <returns>Whether the connector existed before the write.</returns>
    private async Task<bool> WriteAsync(
        string operation,
        string connector,
        Func<SimulatedConnect, Task> write,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var (name, server) = await connect(true);
        return await journal.RecordAsync(
            $"connect/{name}/connector/{connector}",
            operation,
            () => ServerObjects.Of(name, server),
            async () =>
            {
                var existed = server.Connectors.ContainsKey(connector);
                await write(server);
                return existed;
            }
        );
    }
}
