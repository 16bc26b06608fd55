using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rules;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>The log levels of a broker or a controller, with the address at which they are set. Immutable.</summary>
public sealed record NodeLogLevels(BrokerView Node, PodLogLevels Desired)
{
    /// <summary>Returns the brokers and controllers that have a pod.</summary>
    public static IEnumerable<NodeLogLevels> Of(KafkaCluster cluster, ObservedState observed) =>
        from role in new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), "").Roles
        where !role.IsZooKeeper
        let levels = Logging.LevelsOf(role.Spec.Logging)
        let pending = PodLogLevels.PendingIn(cluster.FindLiveIn(observed))
        from ordinal in role.Ordinals
        let pod = observed.FindIfObserved(role.Identity.Key(ResourceType.Pods, role.PodName(ordinal)))
        where pod is not null
        select new NodeLogLevels(
            new BrokerView(role.IdOffset + ordinal, role.Host(pod.Key.Name), role.ProbePort, null),
            new PodLogLevels(pod, levels, pending.Contains(pod.Key.Name, StringComparer.Ordinal))
        );

    /// <summary>Returns the running nodes that should have their declared levels already. Only those can drift.</summary>
    public static IEnumerable<NodeLogLevels> FindConfirmed(KubeObject? live, ObservedState observed) =>
        live is not null
        && observed.Objects.ContainsKey(ResourceType.Pods)
        && ReadableClusters.TryRead(live) is { } cluster
        && Array.Exists(NodeGroup.Of(cluster), nodes => nodes.Role.Logging is not null)
            ? Of(cluster, observed)
                .Where(node => node.Desired is { Levels.IsEmpty: false, IsPending: false, IsRunning: true })
            : [];

    /// <summary>
    /// Returns the new level of each logger that has a wrong one. Kafka accepts only loggers that exist, and a package
    /// is none, so each logger below it is set. The root comes alone, because most of the others follow it.
    /// </summary>
    /// <param name="actual">The effective levels that the node reports.</param>
    public Dictionary<string, string> NextChanges(IReadOnlyDictionary<string, string> actual)
    {
        var changes = actual
            .Keys.Select(name =>
                KeyValuePair.Create(name, Print.EnumValue(Logging.EffectiveLevel(Desired.Levels, name)))
            )
            .Where(change => actual[change.Key] != change.Value)
            .ToDictionary(StringComparer.Ordinal);
        return changes.TryGetValue(Logging.RootLogger, out var root)
            ? new(StringComparer.Ordinal) { [Logging.RootLogger] = root }
            : changes;
    }
}
