using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>
/// Rates the changes of a topic. It needs the defaults of the cluster, which the plan of a single topic does not read.
/// Pure.
/// </summary>
internal static class TopicRisks
{
    /// <summary>Rates an effect from what Kafka reports.</summary>
    public static IEnumerable<Hazard> Of(Effect effect, KafkaTopic topic, RiskContext context) =>
        effect switch
        {
            TopicEffect.AlterTopicConfig alter when FindView(topic, context.Observed) is { } view => RateConfig(
                topic,
                context,
                view.Config,
                alter.Changes
            ),
            TopicEffect.AddPartitions added => RatePartitions(topic, context, added.From, added.To),
            TopicEffect.ChangeReplication { To: 1 } change => [SingleReplica(change.From)],
            _ => [],
        };

    /// <summary>Rates a new manifest, unless Kafka was observed and the effects therefore show its risks.</summary>
    public static IEnumerable<Hazard> Between(KafkaTopic previous, KafkaTopic topic, RiskContext context)
    {
        if (FindView(topic, context.Observed) is not null)
            yield break;
        var partitions = previous.Spec.Partitions ?? previous.Status?.Partitions;
        if (topic.Spec.Partitions is { } count && count > partitions)
        {
            yield return new(RiskClass.SkippedRecords, $"partitions {partitions} → {count}");
            foreach (var hazard in RatePartitions(topic, context, partitions.Value, count))
                yield return hazard;
        }

        if (
            (previous.Spec.ReplicationFactor ?? previous.Status?.ReplicationFactor) is { } factor
            && topic.Spec.ReplicationFactor < factor
        )
        {
            yield return new(RiskClass.Availability, $"replicationFactor {factor} → {topic.Spec.ReplicationFactor}");
            if (topic.Spec.ReplicationFactor == 1)
                yield return SingleReplica(factor);
        }

        var before = SettingComparison.ConfigOf(previous.Spec.Config);
        var changes = topic.Spec.Config.ToDictionary(
            setting => setting.Key,
            string? (setting) => setting.Value.Text,
            StringComparer.Ordinal
        );

        if (!ServerPolicy.ForKindOf(topic.ClusterKey).KeepsUndeclared)
        {
            foreach (var key in before.Keys)
                changes.TryAdd(
                    key,
                    key == BrokerDefaults.MinIsrName ? DefaultMinIsr(topic, before[key], context) : null
                );
        }

        foreach (var hazard in RateConfig(topic, context, before, changes))
            yield return hazard;
    }

    /// <summary>
    /// Compaction works within a partition. If a key moves to another one, neither an update nor a tombstone replaces
    /// its old value, and a reader that restores its state may end with that value.
    /// </summary>
    public static IEnumerable<Hazard> RatePartitions(KafkaTopic topic, RiskContext context, int from, int to)
    {
        var undeclared =
            ServerPolicy.ForKindOf(topic.ClusterKey).KeepsUndeclared
            && !topic.Spec.Config.ContainsKey(CleanupPolicy.Key)
                ? FindView(topic, context.Observed)?.Config.GetValueOrDefault(CleanupPolicy.Key)
                : null;
        var isCompacted = undeclared?.Contains("compact", StringComparison.Ordinal)
            ?? CleanupPolicy.IncludesCompact(topic, context.FindCommitted(topic.ClusterKey) as KafkaCluster);
        if (isCompacted)
            yield return Hazard.Loss(
                $"partitions {from} → {to}, after which compaction keeps outdated values",
                Approval.OfSetting("partitions", $"{to}")
            );
    }

    /// <inheritdoc cref="ReplicationDefaults.MinIsrFor"/>
    private static string? DefaultMinIsr(KafkaTopic topic, string current, RiskContext context)
    {
        if (context.FindCommitted(topic.ClusterKey) is not KafkaCluster cluster)
            return null;
        var defaults = ReplicationDefaults.Of(cluster);
        return defaults.MinIsrFor(topic.Spec.ReplicationFactor ?? defaults.Factor, current);
    }

    /// <summary>With one replica, the loss of a disk loses records.</summary>
    private static Hazard SingleReplica(int factor) => new(RiskClass.Durability, $"replicationFactor {factor} → 1");

    private static TopicView? FindView(KafkaTopic topic, ObservedState observed) =>
        TopicPlanning.StateOf(topic, observed)?.View;

    /// <summary>
    /// Rates the topic with the defaults that the commit gives its cluster, and also with the current ones. Changes
    /// have no order, so the topic can inherit the current defaults until the last broker has restarted.
    /// </summary>
    /// <param name="changes">The new value of each key. Null removes the override.</param>
    public static IEnumerable<Hazard> RateConfig(
        KafkaTopic topic,
        RiskContext context,
        IReadOnlyDictionary<string, string> overrides,
        IReadOnlyDictionary<string, string?> changes
    )
    {
        var newOverrides = new Dictionary<string, string>(overrides, StringComparer.Ordinal);
        foreach (var (key, value) in changes)
        {
            if (value is null)
                newOverrides.Remove(key);
            else
                newOverrides[key] = value;
        }

        // A change that leaves the configuration of the topic alone does not repeat the risks of its cluster.
        if (!new SettingComparison(overrides, newOverrides).ChangedKeys.Any())
            return [];

        var cluster = context.FindCommitted(topic.ClusterKey);
        var defaults = DefaultsOf(context.FindLive(topic.ClusterKey) ?? cluster);
        var before = Overlay(defaults, overrides);
        var interim = new SettingComparison(before, Overlay(defaults, newOverrides));
        var committed = Overlay(DefaultsOf(cluster), newOverrides);
        var hazards = Rate(topic, new SettingComparison(before, committed), newOverrides);
        var transient = Hazard
            .Combine(Rate(topic, interim, newOverrides))
            .Where(hazard => !hazards.Exists(other => other.Risk == hazard.Risk))
            .Select(hazard => hazard with { Cause = $"{hazard.Cause} until the cluster has its new defaults" });
        return hazards.Concat(transient);
    }

    /// <summary>Kafka never requires more in-sync replicas than a topic has.</summary>
    private static List<Hazard> Rate(KafkaTopic topic, SettingComparison settings, Dictionary<string, string> overrides)
    {
        if (topic.Spec.ReplicationFactor == 1)
        {
            var single = new Dictionary<string, string> { [TopicSettingRisks.MinInSyncReplicas] = "1" };
            settings = new SettingComparison(Overlay(settings.Before, single), Overlay(settings.After, single));
        }

        return [.. TopicSettingRisks.Of(settings, areDefaults: false, overrides)];
    }

    private static IReadOnlyDictionary<string, string> DefaultsOf(Resource? parent) =>
        parent is KafkaCluster cluster
            ? TopicSettingRisks.DefaultsOf(
                SettingComparison.ConfigOf(cluster.DeclaredConfig()),
                cluster.VersionOrNewest()
            )
            : TopicSettingRisks.AssumedDefaults;

    private static Dictionary<string, string> Overlay(
        IReadOnlyDictionary<string, string> defaults,
        IReadOnlyDictionary<string, string> overrides
    )
    {
        var effective = new Dictionary<string, string>(defaults, StringComparer.Ordinal);
        foreach (var (key, value) in overrides)
            effective[key] = value;
        return effective;
    }
}
