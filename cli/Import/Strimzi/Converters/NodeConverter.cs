using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts the node pools and the ZooKeeper ensemble of a Kafka to <c>spec.brokers</c>, <c>spec.brokerPools</c> and
/// <c>spec.controllers</c>. A single pool of brokers becomes <c>spec.brokers</c>, and several keep their names.
/// </summary>
internal sealed class NodeConverter
{
    private const string BrokerRole = "broker";
    private const string ControllerRole = "controller";

    private readonly Conversion _conversion;
    private readonly StrimziResource _kafka;
    private readonly List<StrimziResource> _pools;

    /// <summary>The entries of <c>spec.brokerPools</c>. Empty unless the Kafka has several pools of brokers.</summary>
    private readonly List<BrokerPool> _namedPools;

    /// <summary>The pools that become <c>spec.brokers</c>: the only one, or those that exceed the limit.</summary>
    private readonly List<StrimziResource> _defaultPools;

    public NodeConverter(Conversion conversion, StrimziResource kafka)
    {
        _conversion = conversion;
        _kafka = kafka;
        _pools = [.. conversion.ChildrenOf(kafka, StrimziKinds.NodePool)];

        // The pools are sorted, so that their names and IDs do not depend on the order of the input.
        var brokers = _pools.Where(IsBroker).OrderBy(pool => pool.Name, StringComparer.Ordinal).ToList();
        var namedCount = brokers.Count > 1 ? Math.Min(brokers.Count, BrokerPool.MaxCount) : 0;
        _defaultPools = brokers[namedCount..];
        _namedPools = BrokerPool.Assign(brokers[..namedCount], conversion.NameOf(kafka.Name), DefaultReplicas);
    }

    /// <summary>The IDs of all brokers if the new cluster has <c>spec.brokerPools</c>, and otherwise null.</summary>
    public IReadOnlySet<int>? PooledBrokerIds =>
        HasNamedPools
            ? Enumerable.Range(0, DefaultReplicas).Concat(_namedPools.SelectMany(pool => pool.Ids)).ToHashSet()
            : null;

    /// <summary>The IDs of all brokers of the new cluster, in ascending order.</summary>
    public IReadOnlyList<int> BrokerIds =>
        [
            .. PooledBrokerIds?.Order().AsEnumerable()
                ?? Enumerable.Range(
                    0,
                    _pools.Count > 0
                        ? DefaultReplicas
                        : Math.Clamp(_kafka.Spec["kafka"]["replicas"].Integer ?? 0, 0, 1000)
                ),
        ];

    private bool HasNamedPools => _namedPools.Count > 0;

    private bool KeepsCombinedNodes => !HasNamedPools && _pools.TrueForAll(IsCombined);

    private int DefaultReplicas => _defaultPools.Sum(BrokerPool.ReplicasOf);

    /// <returns>Null if the input has no brokers for the cluster.</returns>
    public JsonObject? ConvertBrokers()
    {
        var defaults = _kafka.Spec["kafka"];
        if (_pools.Count == 0)
            return defaults["replicas"].Exists ? Merge([NodePool.OfKafka(defaults, defaults)], BrokerRole) : null;
        foreach (
            var field in defaults.Entries().Where(field => _pools.TrueForAll(pool => pool.Spec[field.Name].Exists))
        )
        {
            if (field.Name != "template")
                field.Drop("every node pool overrides this field");
        }

        if (_defaultPools.Count == 0)
            return HasNamedPools ? CreateEmptyDefaultPool() : null;
        if (HasNamedPools)
        {
            foreach (var pool in _defaultPools)
            {
                pool.Metadata["name"]
                    .Drop($"a cluster has at most {BrokerPool.MaxCount} named pools; the others become spec.brokers");
            }
        }

        var brokers = ConvertPools(_defaultPools, BrokerRole);
        if (KeepsCombinedNodes)
            RoleOf(_pools[0], ControllerRole).CarryTo(brokers);
        return brokers;
    }

    /// <returns>Null unless the Kafka has several pools of brokers.</returns>
    public JsonArray? ConvertBrokerPools()
    {
        if (!HasNamedPools)
            return null;
        _conversion.Note(
            $"The new cluster of {_kafka} has broker pools: {string.Join("; ", _namedPools.Select(DescribeIds))}. "
                + "A host name that contains a broker ID uses the new ID."
        );
        return Json.List(_namedPools.Select(ConvertNamedPool));
    }

    /// <returns>Null if every node is both a broker and a controller.</returns>
    /// <exception cref="CommandException">The Kafka has several pools of brokers, but no controllers.</exception>
    public JsonObject? ConvertControllers()
    {
        var pools = _pools.FindAll(IsController);
        var ensemble = _kafka.Spec["zookeeper"];
        ensemble.Drop("the new cluster has no ZooKeeper");
        if (ensemble.Exists && pools.Count == 0)
        {
            _conversion.Note(
                $"{_kafka} uses ZooKeeper. The new cluster has KRaft controllers of the same size instead."
            );
            return Merge([NodePool.OfZooKeeper(ensemble)], ControllerRole);
        }

        if (HasNamedPools && pools.Count == 0)
        {
            throw new CommandException(
                $"{_kafka.LocationOf(_kafka.Root)}{_kafka} has no controllers; add its KafkaNodePool with the role "
                    + "controller to the input"
            );
        }

        if (KeepsCombinedNodes || pools.Count == 0)
            return null;
        ReportControllerChanges(pools);
        return ConvertPools(pools, ControllerRole);
    }

    private static InputField RoleOf(StrimziResource pool, string role) =>
        pool.Spec["roles"].Items().FirstOrDefault(item => item.Text == role) ?? InputField.Absent;

    private static bool IsBroker(StrimziResource pool) => RoleOf(pool, BrokerRole).Exists;

    private static bool IsController(StrimziResource pool) => RoleOf(pool, ControllerRole).Exists;

    private static bool IsCombined(StrimziResource pool) => IsController(pool) && IsBroker(pool);

    private static string DescribeIds(BrokerPool pool)
    {
        var text = $"{pool.Name} starts at ID {pool.FirstId}";
        return pool.StrimziIds.Any() && !pool.StrimziIds.SequenceEqual(pool.Ids)
            ? $"{text} (Strimzi's IDs are {string.Join(", ", pool.StrimziIds)})"
            : text;
    }

    private NodePool SettingsOf(StrimziResource pool) => NodePool.OfKafka(pool.Spec, _kafka.Spec["kafka"]);

    /// <summary>
    /// Returns a default pool without brokers, with the storage and resources of the largest persistent pool. KC-030
    /// forbids adding storage later, so a scale-out would otherwise move data to ephemeral brokers.
    /// </summary>
    private JsonObject CreateEmptyDefaultPool()
    {
        var model = _namedPools
            .Select(pool => SettingsOf(pool.Source))
            .OrderBy(pool => StorageConverter.IsFullyEphemeral(pool.Storage))
            .ThenByDescending(pool => pool.Replicas.Integer)
            .First();
        return new JsonObject().With(
            ("replicas", 0),
            ("storage", StorageConverter.Convert(model.Storage)),
            ("resources", PodConverter.ConvertResources(model.Resources)),
            ("jvm", Json.Object(("heap", ConvertHeap(model))))
        );
    }

    private JsonNode? ConvertHeap(NodePool pool) =>
        pool.Heap.Convert(_conversion, _kafka, pool.JvmOptions, pool.Resources);

    private JsonObject ConvertNamedPool(BrokerPool pool)
    {
        var metadata = pool.Source.Metadata;
        if (pool.Name != pool.Source.Name)
            metadata["name"].Drop($"the name is too long or not valid for a pool, so the new name is {pool.Name}");
        metadata["annotations"]
            ["strimzi.io/next-node-ids"]
            .Drop($"a pool has consecutive IDs instead of a list, and this pool starts at {pool.FirstId}");
        metadata["annotations"]
            ["strimzi.io/remove-node-ids"]
            .Drop("to remove a specific broker, list its ID in spec.retiredBrokers");
        return ConvertPools([pool.Source], BrokerRole).With(("name", pool.Name), ("firstId", pool.FirstId));
    }

    private void ReportControllerChanges(List<StrimziResource> pools)
    {
        var combined = pools.FindAll(IsCombined);
        if (!HasNamedPools)
        {
            if (combined.Count > 0)
            {
                _conversion.Note(
                    $"Only some nodes of {_kafka} have both roles. The new cluster runs each of them as one broker and "
                        + "one controller, so check the size of spec.controllers."
                );
            }

            return;
        }

        foreach (var pool in combined)
        {
            RoleOf(pool, ControllerRole)
                .Drop("a broker pool cannot have this role, so each node becomes a broker and a dedicated controller");
        }

        if (combined.Count > 0 || pools.Count > 1)
        {
            _conversion.AddStep(
                $"All controllers of KafkaCluster {_conversion.NameOf(_kafka.Name)} have the settings of "
                    + $"{pools.MaxBy(BrokerPool.ReplicasOf)}. Check the size of spec.controllers, and make sure that "
                    + "its affinity and storage class allow more than one zone."
            );
        }
    }

    private JsonObject ConvertPools(List<StrimziResource> pools, string role)
    {
        var nodes = Merge(pools.ConvertAll(SettingsOf), role);
        foreach (var pool in pools)
        {
            MetadataConverter.CarryIdentity(pool, nodes);
            pool.ClusterLabel.CarryTo(nodes);
            if (RoleOf(pool, role) is { DropReason: null } field)
                field.CarryTo(nodes);
        }

        return nodes;
    }

    /// <summary>Returns the total number of replicas with the settings of the largest pool.</summary>
    private JsonObject Merge(List<NodePool> pools, string role)
    {
        var isController = role == ControllerRole;
        var mustRetain =
            isController
            && HasNamedPools
            && _pools.Exists(pool => IsBroker(pool) && StorageConverter.RetainsClaims(pool.Spec["storage"]));
        var largest = pools.MaxBy(pool => pool.Replicas.Integer ?? 0)!;
        JsonNode replicas = pools.Sum(pool => (long)(pool.Replicas.Integer ?? 0));

        // Strimzi has these settings only for all Kafka nodes together.
        var shared = _kafka.Spec["kafka"];
        var nodes = new JsonObject().With(
            ("replicas", replicas),
            ("storage", StorageConverter.Convert(largest.Storage, mustRetain)),
            ("resources", PodConverter.ConvertResources(largest.Resources)),
            ("jvm", PodConverter.ConvertJvm(largest.JvmOptions, ConvertHeap(largest))),
            ("logging", LoggingConverter.Convert(_conversion, _kafka.Namespace, shared["logging"])),
            ("template", PodConverter.WithProbes(PodConverter.ConvertTemplate(largest.Pod, largest.Container), shared))
        );
        StorageConverter.CarryEphemeral(largest.Storage, nodes);
        foreach (var pool in pools.Where(pool => pool.Replicas.Integer is not null))
            pool.Replicas.CarryTo(replicas);

        // A setting that a named pool uses is not lost, even if these nodes do not get it.
        var kept = _namedPools.SelectMany(pool => SettingsOf(pool.Source).Settings).ToHashSet();
        var group = isController ? "nodes of a role" : "nodes of spec.brokers";
        foreach (var (own, used) in pools.SelectMany(pool => pool.Settings.Zip(largest.Settings)))
        {
            if (own == used || kept.Contains(own))
                continue;
            own.CarryWhereEqualTo(used);
            own.Drop($"all {group} have the same settings, which are taken from the largest pool");
        }

        return nodes;
    }
}
