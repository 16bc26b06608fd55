using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>Derives what the canary needs to know from a live KafkaCluster and its pods. Pure.</summary>
internal static class CanaryTargets
{
    public static CanaryTarget Of(KafkaCluster cluster, KubeObject live, ObservedState observed)
    {
        var nodes = ClusterNodes.Of(cluster, observed);
        var minInSync = Math.Clamp(cluster.EffectiveNumber(BrokerDefaults.MinIsrName) ?? 1, 1, short.MaxValue);
        return new CanaryTarget(cluster.BrokerCount(), (int)minInSync)
        {
            // Only a running broker reports these fields.
            HasStarted =
                cluster.Spec.Zookeeper is null && cluster.Status?.Migration is null
                    ? cluster.Status?.Releases is { Count: > 0 }
                    : !string.IsNullOrEmpty(cluster.Status?.ClusterId),
            HasReadyBroker = nodes.Roles[^1].Ready > 0,
            AreNodesReady = nodes.Roles.All(role => role.Existing == role.Desired && role.Ready == role.Desired),
            HasOutdatedNodes = nodes.Roles.Any(role => !role.IsCurrent),
            IsScaling = ScalingRecord.Of(live) is not null || nodes.Roles[^1].Existing > cluster.BrokerCount(),
            IsRebalancing = RebalancePlanning.RequestOf(live, observed) is not null,
            IsSuspended = Suspension.IsAnnotated(live),
        };
    }
}
