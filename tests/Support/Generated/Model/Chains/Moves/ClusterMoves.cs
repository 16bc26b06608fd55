using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

/// <summary>
/// The moves that operate a KafkaCluster. Each result can be applied whether or not the earlier commits were.
/// </summary>
internal static class ClusterMoves
{
    private static readonly string[] Versions = ["3.9.2", "4.2.1", "4.3.1"];

    private static readonly ResourceKey SecondCluster = ResourceKey.Of("KafkaCluster", ChainPlatforms.Home, "audit");

    /// <summary>Sets the number of brokers of a cluster that has dedicated controllers.</summary>
    public static Chain? Scale(Chain chain, Dice dice, int brokers)
    {
        var cluster = Pick(chain, dice, other =>
            ReplicasOf(other, "controllers") is not null && ReplicasOf(other, "brokers") != brokers
        );
        return cluster is null ? null : SetReplicas(chain, cluster, "brokers", brokers);
    }

    /// <summary>Switches between three and five controllers.</summary>
    public static Chain? ResizeQuorum(Chain chain, Dice dice) =>
        Pick(chain, dice, other => ReplicasOf(other, "controllers") >= 3) is { } cluster
            ? SetReplicas(chain, cluster, "controllers", ReplicasOf(cluster, "controllers") == 3 ? 5 : 3)
            : null;

    public static Chain? GrowVolumes(Chain chain, Dice dice)
    {
        var cluster = Pick(chain, dice, _ => true)!;
        var current = cluster.Json.Items("spec", "brokers", "storage", "volumes")[0].TextAt("size")!;
        var size = $"{int.Parse(current[..^"Gi".Length]) + 10}Gi";
        var grown = cluster.EditSpec(spec => spec["brokers"]!["storage"]!["volumes"]![0]!["size"] = size);
        return chain.Change(grown, $"grow the volumes of {cluster.Key} to {size}").ForbidRevert();
    }

    /// <summary>
    /// Changes the retention and toggles <c>min.insync.replicas</c>. A change of that setting makes Kafka clear the
    /// eligible leader replicas of partitions without an in-sync replica. On a single broker, the setting stays at 1.
    /// </summary>
    public static Chain? Reconfigure(Chain chain, Dice dice)
    {
        var cluster = Pick(chain, dice, _ => true)!.WithConfig("log.retention.ms", dice.Between(1, 98) * 100_000L);
        if (cluster.Json.Number("spec", "config", "min.insync.replicas") is { } minimum)
            cluster = cluster.WithConfig("min.insync.replicas", minimum == 1 ? 2 : 1);
        return chain.Change(cluster, $"configure {cluster.Key}");
    }

    /// <summary>Raises the version. Only an upgrade that waits for its finalization can be reverted.</summary>
    public static Chain? Upgrade(Chain chain, Dice dice)
    {
        if (Pick(chain, dice, other => VersionOf(other) != Versions[^1]) is not { } cluster)
            return null;
        var upgraded = SetVersion(chain, cluster, Versions[Array.IndexOf(Versions, VersionOf(cluster)) + 1]);
        return IsFinalizedManually(cluster) ? upgraded : upgraded.ForbidRevert();
    }

    /// <summary>Lowers the newest version, unless it may have been finalized.</summary>
    public static Chain? Downgrade(Chain chain, Dice dice) =>
        Pick(chain, dice, other => IsFinalizedManually(other) && VersionOf(other) == Versions[^1]) is { } cluster
            ? SetVersion(chain, cluster, Versions[^2])
            : null;

    /// <summary>Adds a second cluster, or removes it with its topics.</summary>
    public static Chain ToggleSecondCluster(Chain chain)
    {
        if (chain.Draft.Find(SecondCluster) is { } existing)
            return StructureMoves.Remove(chain, existing);
        var cluster = chain.FindLastCommitted(SecondCluster)
            ?? ChainPlatforms.ClusterOf("single-node").WithKey(SecondCluster) with
            {
                Id = SecondCluster.ToString(),
            };
        return chain.Change(cluster, $"add {SecondCluster}");
    }

    public static Manifest? Pick(Chain chain, Dice dice, Func<Manifest, bool> filter) =>
        chain.Pick(dice, manifest => manifest.Key.Kind == "KafkaCluster" && filter(manifest));

    /// <returns>Null if the cluster has no nodes with that role.</returns>
    public static long? ReplicasOf(Manifest cluster, string role) => cluster.Json.Number("spec", role, "replicas");

    private static Chain SetReplicas(Chain chain, Manifest cluster, string role, int replicas) =>
        chain.Change(
            cluster.EditSpec(spec => spec[role]!["replicas"] = replicas),
            $"set {role}.replicas of {cluster.Key} to {replicas}"
        );

    private static Chain SetVersion(Chain chain, Manifest cluster, string version) =>
        chain.Change(
            cluster.EditSpec(spec => spec["version"] = version),
            $"set the version of {cluster.Key} to {version}"
        );

    private static string VersionOf(Manifest cluster) => cluster.Json.TextAt("spec", "version")!;

    private static bool IsFinalizedManually(Manifest cluster) =>
        cluster.Json.TextAt("spec", "upgrade", "finalize") == "Manual";
}
