using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>Resolves the flag <c>--node</c> of <c>replace</c>. Pure.</summary>
internal static class NodeSelection
{
    /// <param name="text">The ID of a node, or the name of its pod.</param>
    /// <exception cref="CommandException">The node does not exist, or it may be a ZooKeeper server.</exception>
    public static NodeObjects Find(KafkaCluster cluster, ImmutableArray<NodeObjects> nodes, string text)
    {
        var node = nodes.FirstOrDefault(node => text == $"{node.Id}" || text == node.Name);
        // The IDs of ZooKeeper servers overlap with those of the brokers.
        var server = (
            from role in new ClusterIdentity(cluster, "").Roles
            where role.IsZooKeeper
            from ordinal in role.Ordinals
            where text == $"{role.IdOffset + ordinal}" || text == role.PodName(ordinal)
            select role.PodName(ordinal)
        ).FirstOrDefault();
        if (server is not null)
            throw new CommandException(
                node is null
                    ? $"{server} is a ZooKeeper server; to replace it, delete its PVC and then its pod with kubectl"
                    : $"{text} is the ID of both a broker and the ZooKeeper server {server}; "
                        + $"to replace the broker, pass --node {node.Name}"
            );
        return node
            ?? throw new CommandException(
                $"node {text} not found in {cluster.Key}; pass one of the IDs "
                    + string.Join(", ", nodes.Select(other => other.Id).Order())
            );
    }
}
