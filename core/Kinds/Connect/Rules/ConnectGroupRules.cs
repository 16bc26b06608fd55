using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-01, CN-02, CN-09 and TN-09: validates the group ID and the storage topics of a KafkaConnect.</summary>
internal static class ConnectGroupRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnect>(
            "CN-01",
            Severity.Deny,
            "The group id is unique within the Kafka cluster",
            "Two Connect clusters with the same group id merge, "
                + "and run each other's connectors without the required plugins.",
            CheckGroupIdIsUnique
        ),
        Rule.State<KafkaConnect>(
            "CN-02",
            Severity.Deny,
            "Storage topics are distinct and not shared with another KafkaConnect",
            "Connector configurations, offsets and statuses would overwrite each other.",
            CheckTopicsAreUnique
        ),
        Rule.Transition<KafkaConnect>(
            "CN-09",
            Severity.Deny,
            "The group id and storage topics are immutable",
            "The storage topics hold the connectors and their offsets, so connectors would restart from the beginning. "
                + "During the change, both old and new workers would run them.",
            CheckGroupAndTopicsUnchanged
        ),
        TenantIsolationRules.ProtectState<KafkaConnect>(
            "TN-09",
            "The tenant could read the configuration of every connector, add connectors, or delete their offsets.",
            connect => connect.Spec.ClusterRef?.Name,
            connect => StorageTopic.Of(connect.Spec, connect.GroupId).Select(topic => topic.Name),
            connect => connect.GroupId
        ),
    ];

    private static FieldPath GroupIdPath => FieldPath.Spec.Field("groupId");

    private static IEnumerable<Finding> CheckGroupIdIsUnique(KafkaConnect connect, RuleInput input) =>
        input
            .Related.ConnectsOnSameCluster(connect)
            .Where(other => other.GroupId == connect.GroupId)
            .Select(other =>
                Finding.Duplicate(
                    connect.Spec.GroupId is null ? FieldPath.Name : GroupIdPath,
                    Print.Value(connect.GroupId),
                    UsedBy(other)
                )
            );

    private static IEnumerable<Finding> CheckTopicsAreUnique(KafkaConnect connect, RuleInput input)
    {
        var topics = StorageTopic.Of(connect.Spec, connect.GroupId);
        var duplicates = topics
            .Where((topic, index) => topics.Take(index).Any(earlier => earlier.Name == topic.Name))
            .Select(topic => Finding.Duplicate(topic.Path, Print.Value(topic.Name)));
        return duplicates.Concat(CheckTopicsAreNotShared(connect, input));
    }

    /// <summary>
    /// Finds topics that another KafkaConnect uses. A topic that is named after a duplicate group ID is not reported,
    /// because only the group ID must change.
    /// </summary>
    private static IEnumerable<Finding> CheckTopicsAreNotShared(KafkaConnect connect, RuleInput input) =>
        from other in input.Related.ConnectsOnSameCluster(connect)
        from topic in StorageTopic.Of(connect.Spec, connect.GroupId)
        where
            (topic.IsExplicit || other.GroupId != connect.GroupId)
            && StorageTopic.Of(other.Spec, other.GroupId).Any(otherTopic => otherTopic.Name == topic.Name)
        select Finding.Duplicate(topic.Path, Print.Value(topic.Name), UsedBy(other));

    private static IEnumerable<Finding> CheckGroupAndTopicsUnchanged(
        KafkaConnect old,
        KafkaConnect connect,
        RuleInput input
    )
    {
        if (old.GroupId != connect.GroupId)
            yield return Finding.Forbidden(
                GroupIdPath,
                "is immutable, because a new group would restart every connector from the beginning"
            );
        // Derive both sets of names from the old group ID, so that a changed ID does not also count as changed topics.
        foreach (
            var (before, after) in StorageTopic
                .Of(old.Spec, old.GroupId)
                .Zip(StorageTopic.Of(connect.Spec, old.GroupId))
        )
        {
            if (before.Name != after.Name)
                yield return Finding.Forbidden(
                    after.Path,
                    $"is immutable, because the workers store their state in topic {Print.Value(before.Name)}"
                );
        }
    }

    private static string UsedBy(KafkaConnect other) =>
        $"used by KafkaConnect {other.Metadata.Namespace}/{other.Metadata.Name}";
}
