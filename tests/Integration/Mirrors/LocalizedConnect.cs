using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>Translates between the folder of the Secrets in a pod and its place on this machine.</summary>
internal sealed class LocalizedConnect(IConnectApi inner, string localFolder) : IConnectApi, IConnectApiProvider
{
    public IConnectApi For(ResourceKey connect) => this;

    public async Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(
        CancellationToken cancellationToken
    ) =>
        (await inner.DescribeConnectorsAsync(cancellationToken)).ToImmutableSortedDictionary(
            pair => pair.Key,
            pair => pair.Value with { Config = Replace(pair.Value.Config, localFolder, ConnectSettings.SecretsFolder) },
            StringComparer.Ordinal
        );

    public Task ProbeAsync(CancellationToken cancellationToken) => inner.ProbeAsync(cancellationToken);

    public Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => inner.ValidateConnectorAsync(Localize(config), cancellationToken);

    public Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken) =>
        inner.DescribePluginsAsync(cancellationToken);

    public Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(
        string name,
        CancellationToken cancellationToken
    ) => inner.DescribeOffsetsAsync(name, cancellationToken);

    public Task ChangeOffsetsAsync(
        string name,
        IReadOnlyList<ConnectorOffset>? offsets,
        CancellationToken cancellationToken
    ) => inner.ChangeOffsetsAsync(name, offsets, cancellationToken);

    public Task CreateConnectorAsync(
        string name,
        ConnectorState state,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => inner.CreateConnectorAsync(name, state, Localize(config), cancellationToken);

    public Task ConfigureConnectorAsync(
        string name,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => inner.ConfigureConnectorAsync(name, Localize(config), cancellationToken);

    public Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
        inner.SetStateAsync(name, state, cancellationToken);

    public Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
        inner.RestartFailedAsync(name, cancellationToken);

    public Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
        inner.DeleteConnectorAsync(name, cancellationToken);

    public Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
        inner.SetLoggerAsync(name, level, cancellationToken);

    private ImmutableSortedDictionary<string, string> Localize(IReadOnlyDictionary<string, string> config) =>
        Replace(config, ConnectSettings.SecretsFolder, localFolder);

    private static ImmutableSortedDictionary<string, string> Replace(
        IReadOnlyDictionary<string, string> config,
        string from,
        string to
    ) =>
        config.ToImmutableSortedDictionary(
            setting => setting.Key,
            setting => setting.Value.Replace(from, to, StringComparison.Ordinal),
            StringComparer.Ordinal
        );
}
