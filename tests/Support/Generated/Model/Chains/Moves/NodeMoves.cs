using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

/// <summary>The losses that a cluster with three replicas of everything must survive, one at a time.</summary>
internal static class NodeMoves
{
    public const string LostMachine = "machine";
    public const string RebalanceAnnotation = "gitopskafka.io/rebalance";

    public static Chain? LoseDisk(Chain chain, Dice dice)
    {
        if (PickCluster(chain, dice) is not { } cluster)
            return null;
        var pod = $"{cluster.Key.Name}-{dice.OneOf<string>(RolesOf(cluster))}-{dice.Between(0, 2)}";
        return chain
            .Cause(new Incident.DiskLost(cluster.Key.Namespace, pod), $"{pod} loses its disk", cluster)
            .Commit();
    }

    /// <summary>
    /// Loses a broker, usually with a controller or a ZooKeeper server. The repair follows "A machine is lost" in the
    /// guide to node maintenance: add a broker, drain the lost broker, and replace the lost nodes.
    /// </summary>
    public static Chain? LoseMachine(Chain chain, Dice dice)
    {
        if (PickCluster(chain, dice) is not { Key: var key } cluster)
            return null;
        var ordinal = dice.Between(0, 2);
        string[] pods = [.. RolesOf(cluster).Take(dice.OneOf(1, 2, 2)).Select(role => $"{key.Name}-{role}-{ordinal}")];
        var brokers = cluster.Json.Number("spec", "brokers", "replicas") + 1;
        var scaled = chain.Draft.With(cluster.EditSpec(spec => spec["brokers"]!["replicas"] = brokers));
        var drain = new Incident.ResourceAnnotated(key, RebalanceAnnotation, $"drain={ordinal}:{chain.Steps.Count}");
        var drainAfter = dice.Between(1, 2);
        return chain
            .Cause(
                new Incident.MachineLost(key.Namespace, pods),
                $"the machine of {string.Join(" and ", pods)} is lost"
            )
            .Change(scaled, $"scale {key} to {brokers} brokers", cluster)
            .Later(drainAfter, LostMachine, later => later.Cause(drain, $"drain broker {ordinal}").Commit())
            .Later(drainAfter + dice.Between(1, 2), LostMachine, later =>
                pods.Aggregate(later, (state, pod) =>
                        state.Cause(new Incident.PodReplaced(key.Namespace, pod), $"replace {pod}")
                    )
                    .Commit()
            );
    }

    private static Manifest? PickCluster(Chain chain, Dice dice) =>
        chain.IsOpen(LostMachine) || chain.IsOpen("namespace")
            ? null
            : chain.Pick(dice, manifest => IsRedundant(manifest) && IsRedundant(chain.Commits[^1].Find(manifest.Key)));

    private static bool IsRedundant(Manifest? cluster) =>
        cluster is not null
        && RolesOf(cluster) is { Length: 2 } roles
        && roles.All(role => cluster.Json.Number("spec", role, "replicas") >= 3);

    private static string[] RolesOf(Manifest cluster) =>
        Array.FindAll(["brokers", "controllers", "zookeeper"], role => cluster.Json.Field("spec", role).Exists());
}
