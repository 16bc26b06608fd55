using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters;

/// <summary>The log levels of a broker or a controller, with the address at which they are set. Immutable.</summary>
public sealed record NodeLogLevels(BrokerView Node, PodLogLevels Desired)
{
    /// <summary>Returns the nodes whose levels are managed.</summary>
    public static IEnumerable<NodeLogLevels> Of(KafkaCluster cluster, ObservedState observed) =>
        from role in new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), "").Roles
        where !role.IsZooKeeper
        let levels = Logging.LevelsOf(role.Spec.Logging)
        from ordinal in role.Ordinals
        let pod = observed.Find(role.Identity.Key(ResourceType.Pods, role.PodName(ordinal)))
        where pod is not null
        let desired = new PodLogLevels(pod, levels)
        where desired.IsManaged
        select new NodeLogLevels(
            new BrokerView(role.IdOffset + ordinal, role.Host(pod.Key.Name), role.ProbePort, null),
            desired
        );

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
