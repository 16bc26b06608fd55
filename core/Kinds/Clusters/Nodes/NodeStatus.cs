using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>The status of one broker, controller or ZooKeeper server. Immutable.</summary>
public sealed record NodeStatus
{
    [ListKey, Required, Description("Name of the pod.")]
    public string Pod { get; init; } = "";

    [Description("Kafka node ID, or the server ID of a ZooKeeper server.")]
    public int Id { get; init; }

    [Description("Role of the node: controller, broker, combined or zookeeper.")]
    public string Role { get; init; } = "";

    [Description("State of the pod: Ready, NotReady, Pending (not scheduled yet) or Terminating.")]
    public string State { get; init; } = "";

    [Description("Kafka version that the node runs.")]
    public string? Version { get; init; }

    [Description("Rack that is assigned to the node.")]
    public string? Rack { get; init; }

    [Description("Kubernetes node that the pod runs on.")]
    public string? Node { get; init; }
}
