using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates the broker configuration of one cluster: the static configuration that each broker started with, and the
/// dynamic changes since then. Guarded by the cluster's lock.
/// </summary>
internal sealed class SimulatedSettings
{
    private static readonly ImmutableSortedDictionary<string, string> None = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    private readonly SortedDictionary<int, ImmutableSortedDictionary<string, string>> _staticByBroker = [];
    private readonly SortedDictionary<int, ImmutableSortedDictionary<string, string>> _dynamicByBroker = [];
    private ImmutableSortedDictionary<string, string> _clusterDefaults = None;
    private ImmutableSortedDictionary<string, string> _desiredStatic = None;
    private KafkaVersion _version = KafkaVersions.Newest;

    /// <summary>The dynamic configuration of all brokers.</summary>
    public ImmutableSortedDictionary<string, string> ClusterDefaults => _clusterDefaults;

    /// <summary>The dynamic configuration of single brokers, by broker id.</summary>
    public IReadOnlyDictionary<int, ImmutableSortedDictionary<string, string>> PerBroker => _dynamicByBroker;

    /// <summary>Returns the value that a broker runs with, or null if it uses Kafka's default.</summary>
    public string? ValueOf(int broker, string name) =>
        _dynamicByBroker.GetValueOrDefault(broker, None).GetValueOrDefault(name)
        ?? _clusterDefaults.GetValueOrDefault(name)
        ?? _staticByBroker.GetValueOrDefault(broker, None).GetValueOrDefault(name);

    /// <summary>Applies a change of the KafkaCluster.</summary>
    /// <param name="cluster">The resource; null if it was deleted, which discards the dynamic configuration.</param>
    public void Configure(KafkaCluster? cluster)
    {
        _desiredStatic = cluster?.Spec.Config.ToImmutableSortedDictionary(
            setting => setting.Key,
            setting => setting.Value.Text,
            StringComparer.Ordinal
        ) ?? None;
        _version = KafkaVersions.Find(cluster?.Spec.Version) ?? KafkaVersions.Newest;
        if (cluster is not null)
            return;
        _dynamicByBroker.Clear();
        _clusterDefaults = None;
    }

    /// <summary>Starts a broker with the current static configuration.</summary>
    public void Start(int broker) => _staticByBroker[broker] = _desiredStatic;

    /// <summary>
    /// Does what the controller does when eligible leader replicas are enabled: it copies its static
    /// <c>min.insync.replicas</c> to the cluster-wide default, which from then on hides the static value. Source:
    /// ConfigurationControlManager.maybeGenerateElrSafetyRecords.
    /// </summary>
    public void PinMinimumInSync()
    {
        const string Name = MoveThrottle.MinInSyncReplicas;
        if (!_clusterDefaults.ContainsKey(Name))
            _clusterDefaults = _clusterDefaults.Add(Name, _desiredStatic.GetValueOrDefault(Name, "1"));
    }

    public ImmutableSortedDictionary<string, BrokerSetting> ForBroker(int broker)
    {
        var (perBroker, staticConfig) = (
            _dynamicByBroker.GetValueOrDefault(broker, None),
            _staticByBroker.GetValueOrDefault(broker, None)
        );
        return perBroker
            .Keys.Concat(_clusterDefaults.Keys)
            .Concat(staticConfig.Keys)
            .Distinct(StringComparer.Ordinal)
            .ToImmutableSortedDictionary(
                name => name,
                name => new BrokerSetting(
                    perBroker.GetValueOrDefault(name),
                    _clusterDefaults.GetValueOrDefault(name),
                    staticConfig.GetValueOrDefault(name)
                ),
                StringComparer.Ordinal
            );
    }

    /// <param name="hasEligibleLeaders">
    /// Whether eligible leader replicas are enabled. If so, <c>min.insync.replicas</c> can be neither set per broker
    /// nor removed from the cluster-wide default. Source: KIP-966.
    /// </param>
    public void Validate(int? broker, IReadOnlyDictionary<string, string?> changes, bool hasEligibleLeaders)
    {
        if (
            hasEligibleLeaders
            && changes.TryGetValue("min.insync.replicas", out var minimum)
            && (broker is not null || minimum is null)
        )
            throw TopicRules.Rejection(
                $"{(broker is null ? "Cluster-level min.insync.replicas cannot be removed" : "Broker-level min.insync.replicas cannot be altered")} "
                    + "while ELR is enabled."
            );
        if (
            changes.Keys.FirstOrDefault(name =>
                !DynamicSettings.IsDynamic(_version, name)
                && name is not (MoveThrottle.LeaderRate or MoveThrottle.FollowerRate or MoveThrottle.LogDirRate)
            ) is
            { } name
        )
            throw TopicRules.Rejection($"Cannot update these configs dynamically: Set({name})");
    }

    /// <inheritdoc cref="Validate"/>
    public void Alter(int? broker, IReadOnlyDictionary<string, string?> changes, bool hasEligibleLeaders)
    {
        Validate(broker, changes, hasEligibleLeaders);
        if (broker is { } id)
            _dynamicByBroker[id] = ApplyChanges(_dynamicByBroker.GetValueOrDefault(id, None), changes);
        else
            _clusterDefaults = ApplyChanges(_clusterDefaults, changes);
    }

    /// <param name="changes">The new values by key. A null value removes the key.</param>
    public static ImmutableSortedDictionary<string, string> ApplyChanges(
        ImmutableSortedDictionary<string, string> settings,
        IReadOnlyDictionary<string, string?> changes
    ) =>
        settings
            .RemoveRange(changes.Keys)
            .AddRange(
                changes
                    .Where(change => change.Value is not null)
                    .Select(change => KeyValuePair.Create(change.Key, change.Value!))
            );
}
