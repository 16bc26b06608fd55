using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// KC-060 to KC-063: the rack label, and problems that prevent replicas from being spread across racks.
/// </summary>
internal static class RackRules
{
    private const string FactorName = "default.replication.factor";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-060",
            Severity.Deny,
            "The rack topologyKey is a valid label key",
            "No Kubernetes node can have an invalid label, so every broker would wait indefinitely for its rack.",
            CheckTopologyKey
        ),
        Rule.State<KafkaCluster>(
            "KC-061",
            Severity.Warn,
            "There are at least as many racks as the default replication factor",
            "Replicas that share a rack fail together when that rack fails.",
            CheckRackCount
        ),
        Rule.State<KafkaCluster>(
            "KC-062",
            Severity.Deny,
            "The brokers' node affinity allows nodes with the rack label",
            "A broker that can run only on Kubernetes nodes without the label waits indefinitely for its rack.",
            CheckNodeAffinity
        ),
        Rule.Transition<KafkaCluster>(
            "KC-063",
            Severity.Deny,
            "The rack topologyKey does not change",
            "Kafka does not move existing replicas, so all replicas of a partition could end up in the same rack.",
            CheckTopologyKeyUnchanged
        ),
    ];

    private static FieldPath Path => FieldPath.Spec.Field("rack").Field("topologyKey");

    private static IEnumerable<Finding> CheckTopologyKey(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.Rack is { } rack && !SelectorCheck.IsValidKey(rack.TopologyKey))
            yield return Finding.Invalid(Path, Print.Value(rack.TopologyKey ?? ""), SelectorCheck.KeyHint);
    }

    /// <summary>
    /// Counts the racks in the status of the brokers. Reports nothing while the rack of any broker is unknown.
    /// </summary>
    private static IEnumerable<Finding> CheckRackCount(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.Rack is null || cluster.Settings().Number(FactorName) is not { } factor)
            yield break;
        var racks = Brokers(cluster).Select(broker => broker.Rack).ToArray();
        if (
            racks.Length >= cluster.BrokerCount()
            && !Array.Exists(racks, rack => rack is null)
            && racks.Distinct().Count() is > 0 and var count
            && count < factor
        )
            yield return Finding.Remark(
                Path,
                $"{Print.Count(count, "rack")} for {FactorName} {factor}: replicas of a partition share a rack"
            );
    }

    /// <summary>
    /// A node only has to match one term of a node affinity, so the rule fails only if every term excludes the label.
    /// </summary>
    private static IEnumerable<Finding> CheckNodeAffinity(KafkaCluster cluster, RuleInput input) =>
        NodeGroup.BrokerPools(cluster).SelectMany(pool => CheckPoolAffinity(pool, cluster.Spec.Rack?.TopologyKey));

    private static IEnumerable<Finding> CheckPoolAffinity(NodeGroup pool, string? key)
    {
        if (key is null || pool.Role.Template?.Affinity is not { } affinity)
            yield break;
        var terms = affinity
            .Json.At("nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
            .Items()
            .ToList();
        if (
            terms.Count > 0
            && terms.TrueForAll(term =>
                term.At("matchExpressions").Items().Any(expression => ExcludesLabel(expression, key))
            )
        )
            yield return Finding.Forbidden(
                pool.Path.Field("template").Field("affinity").Field("nodeAffinity"),
                $"selects only nodes without the rack label {key}; remove the DoesNotExist expression"
            );
    }

    /// <summary>The change is allowed if no broker has a rack yet, because the old key may have been wrong.</summary>
    private static IEnumerable<Finding> CheckTopologyKeyUnchanged(
        KafkaCluster old,
        KafkaCluster cluster,
        RuleInput input
    )
    {
        if (
            old.Spec.Rack is { } before
            && cluster.Spec.Rack is { } after
            && before != after
            && Brokers(old).Any(broker => broker.Rack is not null)
        )
            yield return Finding.Forbidden(
                Path,
                "the racks would change, but existing replicas would not move; "
                    + "allow the change in spec.exceptions, then redistribute the replicas with gitopskafka "
                    + "rebalance apply"
            );
    }

    private static IEnumerable<NodeStatus> Brokers(KafkaCluster cluster) =>
        (cluster.Status?.Nodes ?? []).Where(node => node is { Role: "broker" or "combined" });

    private static bool ExcludesLabel(JsonElement expression, string key) =>
        expression.Text("key") == key && expression.Text("operator") == "DoesNotExist";
}
