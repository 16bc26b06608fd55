using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Scaling;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Topics;

/// <summary>Plans one topic: the KafkaTopic resource and, if Kafka responded, the topic in Kafka.</summary>
internal static class TopicPlanning
{
    /// <summary>The reason of the blocked change while the topic has more partitions than desired.</summary>
    internal const string PartitionsCannotDecrease = nameof(PartitionsCannotDecrease);

    public static Change? Plan(ResourceDifference difference, KafkaTopic topic, ObservedState observed)
    {
        if (!observed.Topics.TryGetValue(topic.ClusterKey, out var topics))
            return
                CheckReportedPartitionCount(difference, topic) is var reportedBlock
                && (difference.MustApply || reportedBlock is not null)
                ? difference.ToChange([], ExternalDifferences.None, reportedBlock)
                : null;
        if (!topics.TryGetValue(topic.TopicName, out var view))
            return difference.ToChange(
                [PlanCreation(topic)],
                ToExternalDifferences(difference, WasDeleted(difference) ? [DeletionDelta(topic)] : []),
                null
            );
        var effects = PlanEffects(topic, view, observed).ToList();
        var blocked = CheckPartitionCount(topic, view.Partitions.Length);
        // A change is also needed if only the status is unsettled, reports a rejection or still reports a missing
        // cluster. Only a worker that applies a change of the topic can settle the status.
        return
            difference.MustApply
            || difference.IsUnsettled
            || difference.WasRejected
            || difference.ClusterMissingSince is not null
            || effects.Count > 0
            || blocked is not null
            ? difference.ToChange(
                effects,
                ToExternalDifferences(difference, effects.SelectMany(effect => DeltasOf(effect, view))),
                blocked
            )
            : null;
    }

    /// <summary>Wraps the deltas. Each period without the cluster counts as a separate occurrence.</summary>
    private static ExternalDifferences ToExternalDifferences(
        ResourceDifference difference,
        IEnumerable<FieldDelta> deltas
    ) =>
        ExternalDifferences.None.With(deltas) with
        {
            Versions = difference.ClusterMissingSince is { } since ? [since] : [],
        };

    /// <summary>
    /// Returns whether the topic was deleted directly in Kafka: the status shows that it existed, and its cluster has
    /// existed ever since. Kafka does not record who deleted it.
    /// </summary>
    internal static bool WasDeleted(ResourceDifference difference) =>
        difference.Live?.At("status", "partitions") is not null
        && !difference.HasUnfinishedWork
        && difference.ClusterMissingSince is null;

    internal static FieldDelta DeletionDelta(KafkaTopic topic) =>
        new("kafka.topic", null, ToJson($"{topic.TopicName} is recreated because it was deleted in Kafka"));

    internal static TopicEffect.CreateTopic PlanCreation(KafkaTopic topic) =>
        new(topic.TopicName, topic.Spec.Partitions, topic.Spec.ReplicationFactor, DesiredConfig(topic));

    private static ImmutableSortedDictionary<string, string> DesiredConfig(KafkaTopic topic) =>
        topic.Spec.Config.ToImmutableSortedDictionary(
            setting => setting.Key,
            setting => setting.Value.Text,
            StringComparer.Ordinal
        );

    /// <summary>
    /// Returns the effects. Partitions are added last, because Kafka gives them as many replicas as the first partition
    /// has, including replicas that are being reassigned.
    /// </summary>
    private static IEnumerable<Effect> PlanEffects(KafkaTopic topic, TopicView view, ObservedState observed)
    {
        if (!HasDesiredConfig(topic, view))
            yield return new TopicEffect.AlterTopicConfig(topic.TopicName, ConfigChanges(topic, view));
        if (
            topic.Spec.ReplicationFactor is { } factor
            && !TopicReplicas.AreMoving(view)
            && TopicReplicas.FindMismatchedCount(topic, view) is { } from
        )
        {
            yield return new TopicEffect.ChangeReplication(topic.TopicName, from, factor, PlanMoves(topic, observed));
        }

        if (topic.Spec.Partitions is { } partitions && partitions > view.Partitions.Length)
            yield return new TopicEffect.AddPartitions(topic.TopicName, view.Partitions.Length, partitions);
    }

    /// <returns>Null if the replica placement was not observed.</returns>
    private static MovePlan? PlanMoves(KafkaTopic topic, ObservedState observed) =>
        observed.Placements.ContainsKey(topic.ClusterKey)
        && observed.Find(ResourceKinds.ObjectOf(topic.ClusterKey)) is { } live
        && ResourceJson.TryRead<KafkaCluster>(live.Json) is { } cluster
        && ScalePlan.PlacementOf(cluster, live.Uid, observed) is { } view
            ? TopicReplicas.Plan(topic, cluster, view)
            : null;

    private static bool HasDesiredConfig(KafkaTopic topic, TopicView view)
    {
        foreach (var setting in topic.Spec.Config)
        {
            if (
                !IsSameValue(setting.Key, setting.Value.Text, view.Config.GetValueOrDefault(setting.Key))
                && !IsManagedSetting(setting.Key, topic, view)
            )
                return false;
        }

        foreach (var key in view.Config.Keys)
        {
            if (!topic.Spec.Config.ContainsKey(key) && !IsManagedSetting(key, topic, view))
                return false;
        }

        return true;
    }

    internal static bool IsSameValue(string name, string? desired, string? actual) =>
        desired == actual || AreEquivalent(name, desired, actual);

    /// <summary>
    /// Compares two values by their type, because Kafka reports parsed values: 1 as 1.0, TRUE as true, and a list
    /// without spaces. All releases agree on the type of a topic setting. This is a separate method because the caller
    /// would otherwise allocate a closure for every setting of every topic.
    /// </summary>
    private static bool AreEquivalent(string name, string? desired, string? actual) =>
        KafkaVersions
            .All.Select(version => SettingTable.Find(SettingScope.Topic, version, name))
            .OfType<SettingDefinition>()
            .FirstOrDefault()
            is { } definition
        && DynamicSettings.AreEquivalent(definition, desired, actual);

    /// <summary>
    /// Returns whether GitOpsKafka manages the setting during a reassignment. The replication throttle is set and
    /// removed with the moves. <c>min.insync.replicas</c> can be too, and it has no effect on a topic with one replica.
    /// </summary>
    private static bool IsManagedSetting(string key, KafkaTopic topic, TopicView view) =>
        ManagedSettings.IsManagedTopicSetting(key)
        || (
            key == MoveThrottle.MinInSyncReplicas
            && ((topic.Spec.ReplicationFactor ?? view.ReplicationFactor) == 1 || TopicReplicas.AreMoving(view))
        );

    /// <summary>
    /// Returns the configuration changes. Git is the source of truth, so a setting that the manifest omits returns to
    /// the broker's default.
    /// </summary>
    private static ImmutableSortedDictionary<string, string?> ConfigChanges(KafkaTopic topic, TopicView view)
    {
        var desired = DesiredConfig(topic);
        return desired
            .Keys.Union(view.Config.Keys, StringComparer.Ordinal)
            .Where(key =>
                !IsSameValue(key, desired.GetValueOrDefault(key), view.Config.GetValueOrDefault(key))
                && !IsManagedSetting(key, topic, view)
            )
            .ToImmutableSortedDictionary(key => key, key => desired.GetValueOrDefault(key), StringComparer.Ordinal);
    }

    /// <summary>
    /// Checks the partition count from the status while Kafka is not observed. Otherwise any Kafka outage would let a
    /// blocked change through.
    /// </summary>
    private static BlockReason? CheckReportedPartitionCount(ResourceDifference difference, KafkaTopic topic) =>
        difference is { Live: { } live, ClusterMissingSince: null }
        && live.At("status", "partitions")?.GetInt32() is { } partitions
            ? CheckPartitionCount(topic, partitions)
            : null;

    internal static BlockReason? CheckPartitionCount(KafkaTopic topic, int partitions) =>
        topic.Spec.Partitions < partitions
            ? new BlockReason(
                PartitionsCannotDecrease,
                $"the topic has {partitions} partitions, but the manifest specifies {topic.Spec.Partitions}; "
                    + "Kafka cannot remove partitions: increase spec.partitions, or delete and recreate the topic"
            )
            : null;

    private static IEnumerable<FieldDelta> DeltasOf(Effect effect, TopicView view) =>
        effect switch
        {
            TopicEffect.AddPartitions add => [new FieldDelta("kafka.partitions", ToJson(add.From), ToJson(add.To))],
            TopicEffect.ChangeReplication change =>
            [
                new FieldDelta("kafka.replicationFactor", ToJson(change.From), ToJson(change.To)),
            ],
            TopicEffect.AlterTopicConfig alter => alter.Changes.Select(change => new FieldDelta(
                $"kafka.config[{change.Key}]",
                ToJson(view.Config.GetValueOrDefault(change.Key)),
                ToJson(change.Value)
            )),
            _ => [],
        };

    private static JsonElement? ToJson<T>(T value) => value is null ? null : JsonSerializer.SerializeToElement(value);
}
