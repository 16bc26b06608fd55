using System.Collections.Immutable;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Ports;

/// <summary>A base class for decorators of <see cref="IConnectApi"/>, which forwards every call.</summary>
public abstract class DelegatingConnectApi(IConnectApi inner) : IConnectApi
{
    public virtual Task ProbeAsync(CancellationToken cancellationToken) => inner.ProbeAsync(cancellationToken);

    public virtual Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(
        CancellationToken cancellationToken
    ) => inner.DescribeConnectorsAsync(cancellationToken);

    public virtual Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken) =>
        inner.DescribePluginsAsync(cancellationToken);

    public virtual Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => inner.ValidateConnectorAsync(config, cancellationToken);

    public virtual Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(
        string name,
        CancellationToken cancellationToken
    ) => inner.DescribeOffsetsAsync(name, cancellationToken);

    public virtual Task ChangeOffsetsAsync(
        string name,
        IReadOnlyList<ConnectorOffset>? offsets,
        CancellationToken cancellationToken
    ) => inner.ChangeOffsetsAsync(name, offsets, cancellationToken);

    public virtual Task CreateConnectorAsync(
        string name,
        ConnectorState state,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => inner.CreateConnectorAsync(name, state, config, cancellationToken);

    public virtual Task ConfigureConnectorAsync(
        string name,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => inner.ConfigureConnectorAsync(name, config, cancellationToken);

    public virtual Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
        inner.SetStateAsync(name, state, cancellationToken);

    public virtual Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
        inner.RestartFailedAsync(name, cancellationToken);

    public virtual Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
        inner.DeleteConnectorAsync(name, cancellationToken);

    public virtual Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
        inner.SetLoggerAsync(name, level, cancellationToken);
}
