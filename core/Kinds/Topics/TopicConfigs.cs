using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Compares the configuration of a topic with its manifest. Pure.</summary>
internal static class TopicConfigs
{
    /// <summary>Returns the values to write. A null value returns a setting to the broker's default.</summary>
    public static ImmutableSortedDictionary<string, string?> FindChanges(
        KafkaTopic topic,
        TopicView view,
        ServerPolicy policy,
        ReplicationDefaults? defaults
    )
    {
        return topic
            .Spec.Config.Keys.Union(policy.KeepsUndeclared ? [] : view.Config.Keys, StringComparer.Ordinal)
            .Where(key => !IsSameValue(key, DesiredValue(key), view.Config.GetValueOrDefault(key)))
            .Where(key => !policy.AllowsReplicaMoves || !IsManagedSetting(key, topic, view))
            .ToImmutableSortedDictionary(key => key, DesiredValue, StringComparer.Ordinal);

        string? DesiredValue(string key) => topic.Spec.Config.GetValueOrDefault(key)?.Text ?? DefaultValue(key);

        string? DefaultValue(string key) =>
            key == MoveThrottle.MinInSyncReplicas && view.Config.TryGetValue(key, out var current)
                ? defaults?.MinIsrFor(topic.Spec.ReplicationFactor ?? view.ReplicationFactor, current)
                : null;
    }

    private static bool IsSameValue(string name, string? desired, string? actual) =>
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
}
