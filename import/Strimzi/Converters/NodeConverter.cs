using System.Text.Json.Nodes;
using GitOpsKafka.Import.Strimzi.Input;

namespace GitOpsKafka.Import.Strimzi.Converters;

/// <summary>
/// Converts the node pools and the ZooKeeper ensemble of a Kafka to <c>spec.brokers</c> and <c>spec.controllers</c>.
/// </summary>
internal sealed class NodeConverter
{
    private const string BrokerRole = "broker";
    private const string ControllerRole = "controller";

    private readonly Conversion _conversion;
    private readonly StrimziResource _kafka;
    private readonly List<StrimziResource> _pools;

    public NodeConverter(Conversion conversion, StrimziResource kafka)
    {
        _conversion = conversion;
        _kafka = kafka;
        _pools = [.. conversion.ChildrenOf(kafka, StrimziKinds.NodePool)];
    }

    /// <returns>Null if the input has no brokers for the cluster.</returns>
    public JsonObject? ConvertBrokers()
    {
        var defaults = _kafka.Spec["kafka"];
        if (_pools.Count == 0)
            return defaults["replicas"].Exists ? Merge([NodePool.OfKafka(defaults, defaults)]) : null;
        foreach (
            var field in defaults.Entries().Where(field => _pools.TrueForAll(pool => pool.Spec[field.Name].Exists))
        )
        {
            if (field.Name != "template")
                field.Drop("every node pool overrides this field");
        }

        var brokers = ConvertPools(BrokerRole);
        if (_pools.TrueForAll(IsCombined))
        {
            foreach (var pool in _pools)
                RoleOf(pool, ControllerRole).CarryTo(brokers);
        }

        return brokers;
    }

    /// <returns>Null if every node is both a broker and a controller.</returns>
    public JsonObject? ConvertControllers()
    {
        var ensemble = _kafka.Spec["zookeeper"];
        ensemble.Drop("the new cluster has no ZooKeeper");
        if (ensemble.Exists && !_pools.Exists(IsController))
        {
            _conversion.Note(
                $"{_kafka} uses ZooKeeper. The new cluster has KRaft controllers of the same size instead."
            );
            return Merge([NodePool.OfZooKeeper(ensemble)]);
        }

        if (_pools.TrueForAll(IsCombined))
            return null;
        if (_pools.Exists(IsCombined))
        {
            _conversion.Note(
                $"Only some nodes of {_kafka} have both roles. The new cluster runs each of them as one broker and one "
                    + "controller, so check the size of spec.controllers."
            );
        }

        return ConvertPools(ControllerRole);
    }

    private static InputField RoleOf(StrimziResource pool, string role) =>
        pool.Spec["roles"].Items().FirstOrDefault(item => item.Text == role) ?? InputField.Absent;

    private static bool IsController(StrimziResource pool) => RoleOf(pool, ControllerRole).Exists;

    private static bool IsCombined(StrimziResource pool) => IsController(pool) && RoleOf(pool, BrokerRole).Exists;

    private JsonObject? ConvertPools(string role)
    {
        var pools = _pools.FindAll(pool => RoleOf(pool, role).Exists);
        if (pools.Count == 0)
            return null;
        var nodes = Merge([.. pools.Select(pool => NodePool.OfKafka(pool.Spec, _kafka.Spec["kafka"]))]);
        foreach (var pool in pools)
        {
            MetadataConverter.CarryIdentity(pool, nodes);
            pool.ClusterLabel.CarryTo(nodes);
            RoleOf(pool, role).CarryTo(nodes);
        }

        return nodes;
    }

    /// <summary>Returns the total number of replicas with the settings of the largest pool.</summary>
    private static JsonObject Merge(List<NodePool> pools)
    {
        var largest = pools.MaxBy(pool => pool.Replicas.Integer ?? 0)!;
        JsonNode replicas = pools.Sum(pool => (long)(pool.Replicas.Integer ?? 0));
        var nodes = new JsonObject().With(
            ("replicas", replicas),
            ("storage", StorageConverter.Convert(largest.Storage)),
            ("resources", PodConverter.ConvertResources(largest.Resources)),
            ("jvm", PodConverter.ConvertJvm(largest.JvmOptions)),
            ("template", PodConverter.ConvertTemplate(largest.Pod, largest.Container))
        );
        StorageConverter.CarryEphemeral(largest.Storage, nodes);
        foreach (var pool in pools.Where(pool => pool.Replicas.Integer is not null))
            pool.Replicas.CarryTo(replicas);
        foreach (var (own, used) in pools.SelectMany(pool => pool.Settings.Zip(largest.Settings)))
        {
            if (own == used)
                continue;
            own.CarryWhereEqualTo(used);
            own.Drop("all nodes of a role have the same settings, which are taken from the largest pool");
        }

        return nodes;
    }
}
