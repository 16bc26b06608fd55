using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Quorums;

/// <summary>
/// The brokers of a cluster that was created with combined nodes. They keep their role label for good, because the
/// selector of a StatefulSet is immutable. The state derives from the live objects. Immutable. See decision 0081.
/// </summary>
/// <param name="Voters">How many of the first brokers are voters; 0 if the brokers have lost the controller role.</param>
public sealed record CombinedNodes(int Voters)
{
    public const string Label = "combined";

    /// <summary>Returns the number of voters among the nodes of a new cluster.</summary>
    public static int VotersOf(int nodes) => nodes % 2 == 0 ? Math.Max(1, nodes - 1) : nodes;

    /// <summary>Returns whether the status of a live cluster shows that its brokers have the <see cref="Label"/>.</summary>
    public static bool IsLabelOf(KafkaCluster live) =>
        live.Status?.Selector?.Contains($"{MetadataKeys.Role}={Label}", StringComparison.Ordinal) == true;

    /// <returns>Null if the cluster is new, or has always had controllers or ZooKeeper servers.</returns>
    internal static CombinedNodes? Of(KafkaCluster cluster, ObservedState observed)
    {
        if (
            cluster.Spec.Zookeeper is not null
            || FindBrokerObject(cluster, observed)?.Label(MetadataKeys.Role) != Label
        )
            return null;
        var (current, nodes) = (CountLiveVoters(cluster, observed), cluster.Spec.Brokers.Replicas);
        if (cluster.Spec.Controllers is not null)
            return new(HasLeftQuorum(cluster.FindLiveIn(observed)) ? 0 : current ?? 0);
        if (current is not { } voters || (voters == 0 && FindControllers(cluster, observed) is null))
            return new(VotersOf(nodes));

        // Further voters would restart all nodes, so only a quorum that tolerates no failure grows.
        var smallest = VotersOf(Math.Min(nodes, VoterChange.InitialVoterCount));
        return new(
            voters == 0 ? 0
            : nodes < voters ? VotersOf(nodes)
            : Math.Max(voters, smallest)
        );
    }

    /// <summary>Returns the number of voters for which the brokers are configured now.</summary>
    /// <returns>Null if neither their StatefulSet nor their ConfigMap exists.</returns>
    internal static int? CountLiveVoters(KafkaCluster cluster, ObservedState observed)
    {
        var pod = cluster.FindGenerated(ResourceType.StatefulSets, "brokers", observed)?.At("spec", "template", "spec")
            ?? cluster.FindGenerated(ResourceType.Pods, "brokers-0", observed)?.At("spec");
        if (CountInitialVoters(pod) is { } count)
            return count;
        if (cluster.FindGenerated(ResourceType.ConfigMaps, "brokers-config", observed) is not { } configMap)
            return null;
        return SettingFiles
            .SettingsIn(configMap)
            .GetValueOrDefault(ServerProperties.BootstrapServers, "")
            .Split(',')
            .Count(server => server.StartsWith($"{cluster.Metadata.Name}-brokers-", StringComparison.Ordinal));
    }

    /// <returns>Null if the pod spec does not format volumes.</returns>
    internal static int? CountInitialVoters(JsonElement? podSpec) =>
        (
            from container in (podSpec?.At("containers")).Items()
            from variable in container.At("env").Items()
            where variable.Text("name") == PodRenderer.FormatArguments
            select (int?)variable.Text("value")?.Count(character => character == '@')
        ).FirstOrDefault();

    /// <summary>Returns the controllers of a reverted split, as far as their StatefulSet describes them.</summary>
    internal static NodeRole? FindUndeclaredControllers(KafkaCluster cluster, ObservedState observed) =>
        cluster.Spec.Controllers is null && FindControllers(cluster, observed) is { } live
            ? new NodeRole
            {
                Replicas = live.At("spec", "replicas")?.GetInt32() ?? 0,
                Storage = new Storage { Volumes = [.. VolumeClaims.TemplatesOf(live)] },
            }
            : null;

    internal static KubeObject? FindControllers(KafkaCluster cluster, ObservedState observed) =>
        cluster.FindGenerated(ResourceType.StatefulSets, "controllers", observed);

    private static bool HasLeftQuorum(KubeObject? live) =>
        live?.Status.Voters?.All(id => id >= ClusterIdentity.ControllerIdOffset) == true;

    private static KubeObject? FindBrokerObject(KafkaCluster cluster, ObservedState observed) =>
        cluster.FindGenerated(ResourceType.StatefulSets, "brokers", observed)
        ?? cluster.FindGenerated(ResourceType.ConfigMaps, "brokers-config", observed)
        ?? cluster.FindGenerated(ResourceType.Pods, "brokers-0", observed);
}
