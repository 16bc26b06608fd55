namespace GitOpsKafka.Core.Ports;

/// <summary>
/// A client for the REST API of one KafkaConnect. Failures throw <see cref="ServerApiException"/>. Implementations are
/// thread-safe.
/// </summary>
public interface IConnectApi
{
    /// <summary>Sends a cheap request that needs the same credentials as the others.</summary>
    Task ProbeAsync(CancellationToken cancellationToken);

    /// <summary>Returns all connectors by name. A connector that has no status yet is UNASSIGNED.</summary>
    Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(CancellationToken cancellationToken);

    /// <summary>Returns the installed plugins of all types, in one request.</summary>
    Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Validates a configuration without storing it. Connect resolves its references, and the plugin may connect to
    /// the servers that it names.
    /// </summary>
    /// <param name="config">Must contain <c>connector.class</c>.</param>
    /// <returns>The errors; empty if the configuration is valid.</returns>
    Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    );

    /// <summary>Returns the positions that a connector has stored. Kafka Connect 3.5 added this request.</summary>
    Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(string name, CancellationToken cancellationToken);

    /// <summary>Changes the positions of a stopped connector. Kafka Connect 3.6 added this request.</summary>
    /// <param name="offsets">The positions to write, where a JSON null deletes one; null to delete all of them.</param>
    Task ChangeOffsetsAsync(string name, IReadOnlyList<ConnectorOffset>? offsets, CancellationToken cancellationToken);

    /// <summary>Creates a connector with an initial state, so that a paused or stopped connector never runs.</summary>
    Task CreateConnectorAsync(
        string name,
        ConnectorState state,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    );

    /// <summary>Replaces the entire configuration of a connector. Its state does not change.</summary>
    Task ConfigureConnectorAsync(
        string name,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    );

    Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken);

    /// <summary>Restarts the connector if it has failed, and any of its tasks that have failed.</summary>
    Task RestartFailedAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes a connector. Kafka Connect keeps its offsets.</summary>
    /// <returns>False if the connector did not exist.</returns>
    Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken);

    /// <summary>
    /// Sets the level of a logger and of all loggers below it on every running worker, until that worker stops. Workers
    /// before Kafka 3.7 do not pass the request on to each other (KIP-976).
    /// </summary>
    Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken);
}
