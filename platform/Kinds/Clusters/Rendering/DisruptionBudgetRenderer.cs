using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Rules.KafkaSettings;
using k8s.Models;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the PodDisruptionBudget that limits how many nodes of one role can be evicted concurrently. When Kubernetes
/// nodes are drained, the API server denies evictions above the limit. Source:
/// https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets.
/// </summary>
internal static class DisruptionBudgetRenderer
{
    public static KubeObject Render(ClusterIdentity identity, NodeRoleView role) =>
        Render(identity.Metadata(role.Name, role.Label), identity.Selector(role.Label), MaxUnavailable(role));

    /// <param name="selector">The labels of the pods.</param>
    /// <param name="maxUnavailable">The number of pods that may be evicted concurrently.</param>
    public static KubeObject Render(V1ObjectMeta metadata, Dictionary<string, string> selector, int maxUnavailable) =>
        Rendered.Object(
            ResourceType.PodDisruptionBudgets,
            new V1PodDisruptionBudget
            {
                ApiVersion = ResourceType.PodDisruptionBudgets.ApiVersion,
                Kind = ResourceType.PodDisruptionBudgets.Kind,
                Metadata = metadata,
                Spec = new V1PodDisruptionBudgetSpec
                {
                    MaxUnavailable = maxUnavailable,
                    Selector = new V1LabelSelector { MatchLabels = selector },
                },
            }
        );

    /// <summary>
    /// Returns at least 1. Otherwise a Kubernetes node that runs a Kafka node could never be drained.
    /// </summary>
    private static int MaxUnavailable(NodeRoleView role)
    {
        var limits = new List<long>();
        if (role.IsBroker)
            limits.Add(SpareReplicas(role));
        if (role.IsVoter)
            limits.Add((role.Spec.Replicas - 1) / 2);
        if (role.IsZooKeeper)
            limits.Add(1);
        return (int)Math.Clamp(limits.Min(), 1, role.Spec.Replicas);
    }

    /// <summary>
    /// Returns how many replicas of a partition can be unavailable while writes with acks=all still succeed.
    /// </summary>
    private static long SpareReplicas(NodeRoleView role)
    {
        var cluster = role.Identity.Cluster;
        return (cluster.EffectiveNumber("default.replication.factor") ?? 1)
            - (cluster.EffectiveNumber("min.insync.replicas") ?? 1);
    }
}
