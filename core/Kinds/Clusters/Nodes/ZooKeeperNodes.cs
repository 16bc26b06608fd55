using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>
/// Configures the servers of a ZooKeeper ensemble, which can store the cluster metadata in Kafka versions before 4.0.
/// Immutable.
/// </summary>
public sealed record ZooKeeperNodes : NodeRole
{
    [Description("ZooKeeper configuration (zoo.cfg). Keys that the operator manages are rejected.")]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();
}
