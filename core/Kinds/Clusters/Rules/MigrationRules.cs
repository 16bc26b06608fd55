using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-112: the changes between ZooKeeper and KRaft.</summary>
internal static class MigrationRules
{
    private const string NeedsControllers =
        "can be removed only for a migration, which needs spec.controllers with storage and a Kafka version before 4.0";
    private const string NeedsRollback =
        "can be added only to roll back a migration that is not finalized; create a new cluster and move the data";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Transition<KafkaCluster>(
                "KC-112",
                Severity.Deny,
                "A cluster leaves ZooKeeper only by a migration, and returns only by a rollback",
                "In any other switch, the brokers would start in a cluster without topics.",
                CheckSwitch
            )
            .InPolicy(
                new CelConstraint(
                    "spec.zookeeper",
                    "has(self.spec.zookeeper) || !has(oldSelf.spec.zookeeper) || has(self.spec.controllers) && "
                        + $"{NodeGroup.HasVolumes("self.spec.controllers")} && self.spec.version.startsWith('3.')",
                    FieldErrorType.Forbidden,
                    NeedsControllers
                ),
                new CelConstraint(
                    "spec.zookeeper",
                    "!has(self.spec.zookeeper) || has(oldSelf.spec.zookeeper) || has(oldSelf.spec.controllers) && "
                        + "has(oldSelf.status) && has(oldSelf.status.readyZookeeper)",
                    FieldErrorType.Forbidden,
                    NeedsRollback
                )
            ),
    ];

    private static IEnumerable<Finding> CheckSwitch(KafkaCluster old, KafkaCluster cluster, RuleInput input)
    {
        var path = FieldPath.Spec.Field("zookeeper");
        if (old.Spec.Zookeeper is not null && cluster.Spec.Zookeeper is null && !CanMigrate(cluster))
            yield return Finding.Forbidden(path, NeedsControllers);
        if (old.Spec.Zookeeper is not null || cluster.Spec.Zookeeper is null)
            yield break;
        // An earlier commit does not show whether its migration has been finalized. The planner checks that.
        if (input.IsFromGit && old.Status is null && CanMigrate(old))
            yield return Finding
                .FieldRemark(path, "rolls back a migration, and is blocked unless one is in progress")
                .AsWarning();
        else if (old.Spec.Controllers is null || old.Status?.ReadyZookeeper is null)
            yield return Finding.Forbidden(path, NeedsRollback);
    }

    private static bool CanMigrate(KafkaCluster cluster) =>
        cluster.Spec.Controllers?.Storage is not null && KafkaVersions.IsOlder(cluster.Spec.Version, "4.0");
}
