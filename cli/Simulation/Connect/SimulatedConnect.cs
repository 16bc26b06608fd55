using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Cli.Simulation.Connect;

/// <summary>
/// Simulates one group of Connect workers. Every connector has one task, which has the same state as the connector.
/// Thread-safe.
/// </summary>
/// <param name="hasReadyPod">Returns whether a worker of the group runs.</param>
public sealed class SimulatedConnect(ResourceKey key, Func<bool> hasReadyPod) : IConnectApi
{
    private static readonly ConnectorPlugin FileSource = new()
    {
        Class = "org.apache.kafka.connect.file.FileStreamSourceConnector",
        Type = "source",
    };

    private readonly Lock _lock = new();
    private ImmutableSortedDictionary<string, ConnectorView> _connectors = ImmutableSortedDictionary.Create<
        string,
        ConnectorView
    >(StringComparer.Ordinal);

    /// <summary>Whether requests to restart failed connectors and tasks fail.</summary>
    public bool FailsRestarts { get; set; }

    /// <summary>Whether requests to configure a connector fail, as they do during a rebalance.</summary>
    public bool FailsUpdates { get; set; }

    /// <summary>Whether connectors refuse new offsets, which Connect reports like a temporary failure.</summary>
    public bool FailsOffsetChanges { get; set; }

    /// <summary>The message with which new connectors are rejected with status 400; null to accept them.</summary>
    public string? Rejection { get; set; }

    /// <summary>Whether all requests fail, even if a pod is ready.</summary>
    public bool IsUnreachable { get; set; }

    /// <summary>The connectors, whether or not the workers respond.</summary>
    internal ImmutableSortedDictionary<string, ConnectorView> Connectors => _connectors;

    /// <summary>The offsets by connector name. They outlive the connector, as in Kafka Connect.</summary>
    internal Dictionary<string, ImmutableArray<ConnectorOffset>> Offsets { get; } = new(StringComparer.Ordinal);

    /// <summary>The log levels that were set at run time, by logger.</summary>
    internal Dictionary<string, LoggerLevel> Loggers { get; } = new(StringComparer.Ordinal);

    /// <inheritdoc cref="SimulatedConnects.ListsPlugins"/>
    internal bool ListsPlugins { get; init; } = true;

    internal bool IsUp => !IsUnreachable && hasReadyPod();

    public Task ProbeAsync(CancellationToken cancellationToken) => DescribeConnectorsAsync(cancellationToken);

    public Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(
        CancellationToken cancellationToken
    ) => RespondAsync(() => _connectors);

    public Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        RespondAsync<ImmutableArray<ConnectorConfigError>>(() =>
            Rejection is null ? [] : [new ConnectorConfigError("connector.class", Rejection)]
        );

    public Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken) =>
        RespondAsync<ImmutableArray<ConnectorPlugin>>(() => ListsPlugins ? [FileSource] : []);

    public Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(
        string name,
        CancellationToken cancellationToken
    ) => RespondAsync(() => Offsets.GetValueOrDefault(name, []));

    public Task ChangeOffsetsAsync(
        string name,
        IReadOnlyList<ConnectorOffset>? offsets,
        CancellationToken cancellationToken
    ) =>
        RespondAsync(() =>
        {
            if (_connectors.GetValueOrDefault(name) is not { TargetState: ConnectorState.Stopped })
                throw new ServerApiException(isRejection: true, "Connectors must be in the STOPPED state")
                {
                    Code = 400,
                };
            if (FailsOffsetChanges)
                throw TransientFailure($"Connector {name} refuses the offsets");
            var kept = Offsets
                .GetValueOrDefault(name, [])
                .Where(stored =>
                    offsets?.Any(offset => JsonElement.DeepEquals(offset.Partition, stored.Partition)) == false
                );
            return Offsets[name] = [
                .. kept,
                .. offsets?.Where(offset => offset.Offset.ValueKind != JsonValueKind.Null) ?? [],
            ];
        });

    public Task CreateConnectorAsync(
        string name,
        ConnectorState state,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(name, existing =>
            existing is null ? NewView(config, state) : throw TransientFailure($"Connector {name} already exists")
        );

    public Task ConfigureConnectorAsync(
        string name,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(name, existing =>
            FailsUpdates
                ? throw TransientFailure("Cannot complete request momentarily")
                : View(config, existing?.TargetState ?? ConnectorState.Running)
        );

    public Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
        ChangeAsync(name, existing =>
            View((existing ?? throw TransientFailure($"Unknown connector {name}")).Config, state)
        );

    public Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
        ChangeAsync(name, existing => FailsRestarts ? throw TransientFailure("Cannot complete request momentarily")
            : existing is { Failure: not null } ? View(existing.Config, ConnectorState.Running)
            : existing ?? throw TransientFailure($"Unknown connector {name}"));

    public Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
        RespondAsync(() =>
        {
            var existed = _connectors.ContainsKey(name);
            _connectors = _connectors.Remove(name);
            return existed;
        });

    public Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
        RespondAsync(() =>
        {
            if (name == Logging.RootLogger)
                Loggers.Clear();
            return Loggers[name] = level;
        });

    /// <summary>Makes the connector's task fail with the given error.</summary>
    public void FailTask(string name, string error)
    {
        lock (_lock)
            _connectors = _connectors.SetItem(
                name,
                _connectors[name] with
                {
                    Tasks = [new ConnectorTask { State = "FAILED", Error = error }],
                }
            );
    }

    /// <summary>Leaves the connector running without tasks, as if it could not generate them.</summary>
    public void RemoveTasks(string name)
    {
        lock (_lock)
            _connectors = _connectors.SetItem(name, _connectors[name] with { Tasks = [] });
    }

    /// <summary>Discards all state, as the deletion of the Kafka cluster that stores it does.</summary>
    internal void Reset()
    {
        lock (_lock)
        {
            _connectors = _connectors.Clear();
            Offsets.Clear();
        }
    }

    private ConnectorView NewView(IReadOnlyDictionary<string, string> config, ConnectorState state) =>
        Rejection is null
            ? View(config, state)
            : throw new ServerApiException(isRejection: true, Rejection) { Code = 400 };

    private static ConnectorView View(IEnumerable<KeyValuePair<string, string>> config, ConnectorState state)
    {
        var stateName = state.ToString().ToUpperInvariant();
        return new ConnectorView(
            config.ToImmutableSortedDictionary(StringComparer.Ordinal),
            stateName,
            state == ConnectorState.Stopped ? [] : [new ConnectorTask { State = stateName }]
        );
    }

    private static ServerApiException TransientFailure(string message) => new(isRejection: false, message);

    private async Task ChangeAsync(string name, Func<ConnectorView?, ConnectorView> change) =>
        await RespondAsync(() => _connectors = _connectors.SetItem(name, change(_connectors.GetValueOrDefault(name))));

    private Task<T> RespondAsync<T>(Func<T> call)
    {
        if (!IsUp)
            return Task.FromException<T>(TransientFailure($"the workers of {key} did not respond: no pod is ready"));
        lock (_lock)
            return SimulatedCalls.Execute(call, CancellationToken.None);
    }
}
