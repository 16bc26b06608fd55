using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Policies;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>PO-06: a policy can require that topics are backed up.</summary>
internal static class BackupPolicyRules
{
    public static Rule Coverage { get; } =
        PolicyRule.For<KafkaTopic>(
            PolicyRule.Backup,
            "A backup selects each topic for which a policy requires one",
            "The records of the topic could not be restored.",
            Check
        );

    private static IEnumerable<Finding> Check(KafkaTopic topic, AppliedPolicy policy, RuleInput input)
    {
        if (TopicPolicyRules.For(topic, policy) is not { RequireBackup: true } || !input.Related.IsComplete)
            yield break;

        var isCovered = input
            .Related.OfKind<KafkaBackup>(policy.Owner.Metadata.Namespace)
            .Any(backup =>
                backup is { Spec.Suspend: false, Metadata.DeletionTimestamp: null }
                && backup.HasSameParentAs(topic)
                && backup.Spec.Topics.Matches(topic.TopicName)
            );
        if (!isCovered)
            yield return Finding.Invalid(
                TopicNameRules.NamePath(topic),
                Print.Value(topic.TopicName),
                "is not selected by an active KafkaBackup of the cluster; ask the cluster's owner to include it"
            );
    }
}
