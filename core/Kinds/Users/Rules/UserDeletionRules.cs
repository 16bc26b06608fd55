using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>KU-103: kubectl does not replace the credential of a user from Git by accident.</summary>
internal static class UserDeletionRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Delete<KafkaUser>(
            "KU-103",
            Severity.Deny,
            "A user that a GitSource manages is deleted with kubectl only with an approval",
            "The deletion revokes the credential for good, and the source recreates the user with another one.",
            CheckApproval
        ),
    ];

    private static IEnumerable<Finding> CheckApproval(KafkaUser user, RuleInput input)
    {
        if (
            input.IsPlanned
            || user.Metadata.Annotations.GetValueOrDefault(MetadataKeys.DesiredHash)
                is ConfirmedDeletions.Mark
                    or ConfirmedDeletions.ReleaseMark
            || user is not { Status.Secret: not null, ClusterKey.Kind: KafkaCluster.KindName }
            || Approval.Of(user)?.Covers(Approval.Deletion, input.Time ?? DateTimeOffset.MinValue) == true
        )
            yield break;
        var label = user.Metadata.Labels.GetValueOrDefault(MetadataKeys.Source);
        if (
            input
                .Related.InAllNamespaces(GitSource.KindName)
                .Any(source => MetadataKeys.SourceLabelOf(source.Key) == label)
        )
            yield return Finding.Forbidden(
                FieldPath.Name,
                "Git manages this user, and its deletion would lock out its clients; remove its manifest, or first set "
                    + $"the annotation {Approval.LineFor(Approval.Deletion)}"
            );
    }
}
