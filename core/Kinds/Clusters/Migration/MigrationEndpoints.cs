using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>The addresses of the nodes that the worker cannot reach through a broker. Pure.</summary>
public static class MigrationEndpoints
{
    public static ZooKeeperAddress ZooKeeperOf(KafkaCluster cluster, MigrationRecord record)
    {
        var ensemble = new ZooKeeperNodes { Replicas = record.Servers };
        var spec = cluster.Spec with { Zookeeper = ensemble, Controllers = null };
        var identity = new ClusterIdentity(cluster with { Spec = spec, Layout = ClusterLayout.AsDeclared }, "");
        return new ZooKeeperAddress(AddressesOf(identity.Ensemble!, ZooKeeperConfig.ClientPort), $"/{identity.Name}");
    }

    /// <returns>Empty if the cluster has no dedicated controllers.</returns>
    public static ImmutableArray<BrokerView> ControllersOf(KafkaCluster cluster, ObservedState observed) =>
        new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), "").Voters
            is { IsVoter: true, IsBroker: false } voters
            ? AddressesOf(voters, voters.Identity.ControllerListeners[0].Port)
            : [];

    public static QuorumAddress QuorumOf(KafkaCluster cluster, string clusterId, ObservedState observed)
    {
        var identity = new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), "");
        var listener = identity.ControllerListeners[0];
        var nodes = identity.Roles.Where(role => role.IsVoter).SelectMany(role => AddressesOf(role, listener.Port));
        return new(clusterId, listener.Name, listener.UsesTls, [.. nodes]);
    }

    private static ImmutableArray<BrokerView> AddressesOf(NodeRoleView role, int port) =>
        [
            .. role.DesiredOrdinals.Select(ordinal => new BrokerView(
                role.IdOffset + ordinal,
                role.Host(role.PodName(ordinal)),
                port,
                null
            )),
        ];
}
