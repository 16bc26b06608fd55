using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the PodDisruptionBudget that limits how many nodes of one role can be evicted concurrently. When Kubernetes
/// nodes are drained, the API server denies evictions above the limit. Source:
/// https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets.
/// </summary>
internal static class DisruptionBudgetRenderer
{
    /// <summary>
    /// Renders the one budget for all pools of a role. Kubernetes subtracts <c>maxUnavailable</c> from the replicas of
    /// the StatefulSets. Those omit <see cref="DetachedPods"/> and a pool whose StatefulSet is being recreated, so a
    /// role with such pods or with several pools gets <c>minAvailable</c>. That budget has another name, because the
    /// two fields exclude each other and may have different field managers.
    /// </summary>
    /// <param name="isHeld">Whether the budget allows no eviction.</param>
    public static KubeObject Render(NodeRoleView role, bool isHeld = false)
    {
        var selector = role.Identity.Selector(role.Label);
        var maxUnavailable = isHeld ? 0 : MaxUnavailable(role);
        if (role.WithPools.Count() == 1 && !DetachedPods.OrdinalsOf(role).Any())
            return Render(role.Identity.Metadata(role.Name, role.Label), selector, maxUnavailable);
        var spec = new V1PodDisruptionBudgetSpec
        {
            MinAvailable = CountNodes(role) - maxUnavailable,
            Selector = new V1LabelSelector { MatchLabels = selector },
        };
        return Render(role.Identity.Metadata($"{role.Name}-available", role.Label), spec);
    }

    /// <param name="selector">The labels of the pods.</param>
    /// <param name="maxUnavailable">The number of pods that may be evicted concurrently.</param>
    public static KubeObject Render(V1ObjectMeta metadata, Dictionary<string, string> selector, int maxUnavailable) =>
        Render(
            metadata,
            new V1PodDisruptionBudgetSpec
            {
                MaxUnavailable = maxUnavailable,
                Selector = new V1LabelSelector { MatchLabels = selector },
            }
        );

    private static KubeObject Render(V1ObjectMeta metadata, V1PodDisruptionBudgetSpec spec) =>
        Rendered.Object(
            ResourceType.PodDisruptionBudgets,
            new V1PodDisruptionBudget { Metadata = metadata, Spec = spec }
        );

    /// <summary>
    /// Returns at least 1. Otherwise a Kubernetes node that runs a Kafka node could never be drained.
    /// </summary>
    public static int MaxUnavailable(NodeRoleView role)
    {
        var limits = new List<long>();
        if (role.IsBroker)
            limits.Add(SpareReplicas(role));
        if (role.IsVoter)
            limits.Add((role.VoterCount - 1) / 2);
        if (role.IsZooKeeper)
            limits.Add(1);
        return (int)Math.Max(1, Math.Min(limits.Min(), CountNodes(role)));
    }

    /// <summary>
    /// Returns how many replicas of a partition can be unavailable while writes with acks=all still succeed.
    /// </summary>
    private static long SpareReplicas(NodeRoleView role)
    {
        // Without a declared factor, the topics may be older than the brokers that raised the default.
        var settings = role.Identity.Cluster.Settings();
        var factor = settings.Number(BrokerDefaults.FactorName) ?? 1;
        var minIsr = factor >= BrokerDefaults.Factor ? BrokerDefaults.MinIsr : 1;
        return factor - (settings.Number(BrokerDefaults.MinIsrName) ?? minIsr);
    }

    private static int CountNodes(NodeRoleView role) => role.WithPools.Sum(pool => pool.Ordinals.Count());
}
