using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

/// <summary>
/// The moves that manage the topics of a KafkaCluster. Each result can be applied whether or not the earlier commits
/// were.
/// </summary>
internal static class TopicMoves
{
    private static readonly string[] Names = ["returns", "payments", "invoices", "shipments", "refunds"];

    public static Chain? Add(Chain chain, Dice dice) =>
        Add(chain, dice, replicas: dice.OneOf(1, 3, 3, 3), hasRetention: dice.Chance(0.5));

    /// <summary>
    /// Adds a topic. A topic that was removed returns with its last manifest, because the reconciler may never have
    /// observed the removal, and would then reject fewer partitions or another cluster.
    /// </summary>
    /// <param name="replicas">The replication factor of a new topic, unless its cluster has a single broker.</param>
    public static Chain? Add(Chain chain, Dice dice, int replicas, bool hasRetention)
    {
        var unused = Names.Select(name => ResourceKey.Of("KafkaTopic", ChainPlatforms.Home, name));
        if (dice.Pick(unused.Where(other => chain.Draft.Find(other) is null), other => other.Name) is not { } key)
            return null;
        if (chain.FindLastCommitted(key) is { } removed)
            return chain.Draft.Find(removed.Parent) is null ? null : chain.Change(removed, $"restore {key}");

        var topic = Create(key, ClusterMoves.Pick(chain, dice, _ => true)!, replicas, dice);
        return chain.Change(hasRetention ? topic.WithConfig("retention.ms", PickRetention(dice)) : topic, $"add {key}");
    }

    /// <param name="spared">The name of a topic that must stay, or null.</param>
    public static Chain? Remove(Chain chain, Dice dice, string? spared) =>
        Pick(chain, dice, other => other.Key.Name != spared) is { } topic ? StructureMoves.Remove(chain, topic) : null;

    public static Chain? AddPartition(Chain chain, Dice dice)
    {
        if (Pick(chain, dice, _ => true) is not { } topic)
            return null;
        var grown = topic.EditSpec(spec => spec["partitions"] = PartitionsOf(topic) + 1);
        return chain.Change(grown, $"add a partition to {topic.Key}").ForbidRevert();
    }

    /// <summary>
    /// Commits a partition count that is lower or invalid, so that it is not applied. The next commit restores it.
    /// </summary>
    public static Chain? MistypePartitions(Chain chain, Dice dice)
    {
        if (chain.Typo is not null || Pick(chain, dice, _ => true) is not { } topic)
            return null;
        var partitions = dice.OneOf(PartitionsOf(topic) - 1, -1L);
        var content = topic.EditSpec(spec => spec["partitions"] = partitions).Json.GetRawText();
        var mistyped = chain with { Typo = new Typo(topic, topic.File, content) };
        var committed = mistyped.Note($"set the partitions of {topic.Key} to {partitions}", topic).Commit();
        return (committed with { Typo = null }).Note($"restore the partitions of {topic.Key}");
    }

    public static Chain? SetRetention(Chain chain, Dice dice) => SetRetention(chain, dice, PickRetention(dice));

    public static Chain? RemoveRetention(Chain chain, Dice dice) => SetRetention(chain, dice, retentionMs: null);

    /// <summary>Switches the replication factor between 1 and 3.</summary>
    public static Chain? ToggleReplicas(Chain chain, Dice dice)
    {
        var topic = Pick(chain, dice, other => HasSeveralBrokers(chain.Draft.Find(other.Parent)!));
        if (topic is null)
            return null;
        var replicas = topic.Json.Number("spec", "replicationFactor") == 1 ? 3 : 1;
        var edited = topic
            .EditSpec(spec => spec["replicationFactor"] = replicas)
            .WithConfig("min.insync.replicas", null);
        return chain.Change(edited, $"set the replication factor of {topic.Key} to {replicas}");
    }

    public static Chain? ToggleProtection(Chain chain, Dice dice)
    {
        if (Pick(chain, dice, _ => true) is not { } topic)
            return null;
        var edited = topic.EditSpec(spec =>
        {
            if (!spec.Remove("deletionProtection"))
                spec["deletionProtection"] = true;
        });
        return chain.Change(edited, $"toggle the deletion protection of {topic.Key}");
    }

    private static Manifest Create(ResourceKey key, Manifest cluster, int replicas, Dice dice)
    {
        var replicationFactor = HasSeveralBrokers(cluster) ? replicas : 1;
        var topic = Manifest.Of(
            new JsonObject
            {
                ["apiVersion"] = "gitopskafka.io/v1alpha1",
                ["kind"] = key.Kind,
                ["metadata"] = new JsonObject { ["name"] = key.Name, ["namespace"] = key.Namespace },
                ["spec"] = new JsonObject
                {
                    ["clusterRef"] = new JsonObject { ["name"] = cluster.Key.Name },
                    ["partitions"] = dice.Between(1, 4),
                    ["replicationFactor"] = replicationFactor,
                },
            }
        );
        return replicationFactor == 3 && dice.Chance(0.3) ? topic.WithConfig("min.insync.replicas", 2) : topic;
    }

    private static Chain? SetRetention(Chain chain, Dice dice, long? retentionMs)
    {
        if (
            Pick(chain, dice, other => other.Json.Number("spec", "config", "retention.ms") != retentionMs)
            is not { } topic
        )
            return null;
        var note = retentionMs is null
            ? $"remove the retention of {topic.Key}"
            : $"set the retention of {topic.Key} to {retentionMs}";
        return chain.Change(topic.WithConfig("retention.ms", retentionMs), note);
    }

    /// <summary>Returns a retention in milliseconds, which may be above or below Kafka's default of 7 days.</summary>
    private static long PickRetention(Dice dice) => dice.Between(1, 14) * TimeSpan.MillisecondsPerDay;

    private static Manifest? Pick(Chain chain, Dice dice, Func<Manifest, bool> filter) =>
        chain.Pick(dice, manifest => manifest.Key.Kind == "KafkaTopic" && filter(manifest));

    private static long PartitionsOf(Manifest topic) => topic.Json.Number("spec", "partitions")!.Value;

    private static bool HasSeveralBrokers(Manifest cluster) => ClusterMoves.ReplicasOf(cluster, "brokers") > 1;
}
