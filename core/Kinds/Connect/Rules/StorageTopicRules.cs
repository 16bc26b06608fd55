using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-32: validates a KafkaTopic that declares a storage topic of a KafkaConnect.</summary>
internal static class StorageTopicRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "CN-32",
            Severity.Deny,
            "The storage topics of a KafkaConnect are compacted, and its config topic has one partition",
            "With the delete policy, the connectors and their offsets would expire. "
                + "With more partitions, the workers would read the configurations out of order.",
            CheckTopic
        ),
    ];

    private static IEnumerable<Finding> CheckTopic(KafkaTopic topic, RuleInput input)
    {
        if (topic.TryClusterKey() is not { Kind: KafkaCluster.KindName } key)
            yield break;

        var uses =
            from connect in input.Related.OfKind<KafkaConnect>(key.Namespace)
            where connect.Spec.ClusterRef?.Name == key.Name
            from storage in IntendedTopics(connect)
            where storage.Name == topic.TopicName
            select (connect.Metadata.Name, storage.IsForConfig);
        foreach (var (connect, isForConfig) in uses)
        {
            var cluster = input.Related.ClusterOf(topic);
            var reason = $"because KafkaConnect {connect} stores its state in topic {Print.Value(topic.TopicName)}";
            if (isForConfig && TopicSize.Partitions(topic, input) is { Value: not 1 })
                yield return Finding.Forbidden(FieldPath.Spec.Field("partitions"), $"must be 1, {reason}");
            if (!CleanupPolicy.IncludesCompact(topic, cluster) || CleanupPolicy.IncludesDelete(topic, cluster))
                yield return Finding.Forbidden(Settings.Path(CleanupPolicy.Key), $"must be compact, {reason}");
        }
    }

    /// <summary>
    /// Includes the names that <c>spec.config</c> sets as a worker's properties file does. CN-04 tells the author to
    /// move them to their fields, and the author should see all errors at once.
    /// </summary>
    private static ImmutableArray<StorageTopic> IntendedTopics(KafkaConnect connect)
    {
        var (spec, config) = (connect.Spec, new Settings(connect.Spec.Config));
        var intended = spec with
        {
            ConfigStorageTopic = spec.ConfigStorageTopic ?? config.Text("config.storage.topic"),
            OffsetStorageTopic = spec.OffsetStorageTopic ?? config.Text("offset.storage.topic"),
            StatusStorageTopic = spec.StatusStorageTopic ?? config.Text("status.storage.topic"),
        };
        return StorageTopic.Of(intended, spec.GroupId ?? config.Text("group.id") ?? connect.GroupId);
    }
}
