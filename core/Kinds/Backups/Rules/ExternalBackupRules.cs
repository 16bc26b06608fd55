using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>KB-16 and KR-07: reports the writes that an external cluster does not allow.</summary>
internal static class ExternalBackupRules
{
    public static Rule Drill { get; } =
        Rule.State<KafkaBackup>(
            "KB-16",
            Severity.Warn,
            "The external cluster allows drills",
            "A drill creates topics, so it does not run in Observe mode or outside the cluster's ownership.",
            CheckDrill
        );

    public static Rule Restore { get; } =
        Rule.State<KafkaRestore>(
            "KR-07",
            Severity.Warn,
            "The external cluster allows the restore to write",
            "In Observe mode, the restore waits, and so do the KafkaTopics that it selects.",
            CheckMode
        );

    private static IEnumerable<Finding> CheckDrill(KafkaBackup backup, RuleInput input)
    {
        if (
            backup.Spec.Drill is not null
            && input.Related.FindParent<ExternalKafkaCluster>(backup) is { } cluster
            && ExternalTargets.FindDrillProblem(cluster) is { } problem
        )
            yield return Finding.FieldRemark(FieldPath.Spec.Field("drill"), problem);
    }

    private static IEnumerable<Finding> CheckMode(KafkaRestore restore, RuleInput input)
    {
        if (input.Related.FindParent<ExternalKafkaCluster>(restore) is { Spec.Mode: ManagementMode.Observe } cluster)
        {
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("clusterRef").Field("name"),
                $"the restore waits, because the mode of {ExternalKafkaCluster.KindName} {cluster.Metadata.Name} is "
                    + "Observe; set it to Manage"
            );
        }
    }
}
