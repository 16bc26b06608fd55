namespace GitOpsKafka.Core.Ports;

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
    ) =>
        WriteAsync(
            "change-offsets",
            $"change the offsets of connector {name}",
            () => inner.ChangeOffsetsAsync(name, offsets, cancellationToken),
            cancellationToken
        );

    public virtual Task CreateConnectorAsync(
        string name,
        ConnectorState state,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "create-connector",
            $"create connector {name}",
            () => inner.CreateConnectorAsync(name, state, config, cancellationToken),
            cancellationToken
        );

    public virtual Task ConfigureConnectorAsync(
        string name,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "configure-connector",
            $"configure connector {name}",
            () => inner.ConfigureConnectorAsync(name, config, cancellationToken),
            cancellationToken
        );

    public virtual Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
        WriteAsync(
            "set-connector-state",
            $"set the state of connector {name} to {Print.EnumValue(state)}",
            () => inner.SetStateAsync(name, state, cancellationToken),
            cancellationToken
        );

    public virtual Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
        WriteAsync(
            "restart-connector",
            $"restart the failed tasks of connector {name}",
            () => inner.RestartFailedAsync(name, cancellationToken),
            cancellationToken
        );

    public virtual Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
        InterceptAsync(
            "delete-connector",
            $"delete connector {name}",
            () => inner.DeleteConnectorAsync(name, cancellationToken),
            cancellationToken
        );

    public virtual Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
        WriteAsync(
            "set-logger",
            $"set logger {name} to {Print.EnumValue(level)}",
            () => inner.SetLoggerAsync(name, level, cancellationToken),
            cancellationToken
        );

    /// <summary>Intercepts every write.</summary>
    /// <param name="operation">A fixed name, such as <c>create-connector</c>.</param>
    /// <param name="description">Describes the write for the audit log, without configuration values.</param>
    protected virtual Task<T> InterceptAsync<T>(
        string operation,
        string description,
        Func<Task<T>> write,
        CancellationToken cancellationToken
    ) => write();

    private Task<bool> WriteAsync(
        string operation,
        string description,
        Func<Task> write,
        CancellationToken cancellationToken
    ) =>
        InterceptAsync(
            operation,
            description,
            async () =>
            {
                await write();
                return true;
            },
            cancellationToken
        );
}
