using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// KC-017 to KC-020, KC-024 and KC-121: the supported versions and the upgrade paths between them. The rules use the
/// status: the lowest running version, the metadata version, and what the brokers of each release support.
/// </summary>
internal static class VersionRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
                "KC-017",
                Severity.Deny,
                "The version is supported",
                $"GitOpsKafka relies on features of Kafka {KafkaVersions.Oldest} and newer, such as the "
                    + "dynamic quorum.",
                CheckSupported
            )
            .InPolicy(
                new CelConstraint(
                    "spec.version",
                    $"self.spec.version.matches('{KafkaVersions.Pattern}')",
                    FieldErrorType.NotSupported,
                    KafkaVersions.Requirement
                )
            ),
        Rule.State<KafkaCluster>(
            "KC-121",
            Severity.Warn,
            "The release line has a catalog",
            "The configuration of a newer Kafka can only be validated against the newest catalog.",
            CheckHasCatalog
        ),
        Rule.Transition<KafkaCluster>(
            "KC-018",
            Severity.Deny,
            "No downgrade below the metadata version",
            "An older Kafka version cannot read newer metadata, so nodes would not start.",
            CheckDowngrade
        ),
        Rule.Transition<KafkaCluster>(
            "KC-019",
            Severity.Deny,
            "Upgrades to 4.x start from 3.3 or newer",
            "Kafka 4 cannot read metadata from versions before 3.3. "
                + "See https://kafka.apache.org/40/documentation.html#upgrade.",
            CheckUpgradePath
        ),
        Rule.Transition<KafkaCluster>(
            "KC-020",
            Severity.Warn,
            "An upgrade completes before the next one starts",
            "Nodes would run three Kafka versions at the same time, which makes failures harder to diagnose.",
            CheckUpgradeInProgress
        ),
        Rule.State<KafkaCluster>(
            "KC-024",
            Severity.Warn,
            "A completed upgrade is finalized",
            "With finalize: Manual, "
                + "the features of the new version stay disabled until you approve the new metadata version.",
            CheckFinalized
        ),
    ];

    private static FieldPath Path => FieldPath.Spec.Field("version");

    private static IEnumerable<Finding> CheckSupported(KafkaCluster cluster, RuleInput input)
    {
        if (KafkaVersions.Find(cluster.Spec.Version) is null)
            yield return new Finding(
                Path,
                FieldErrorType.NotSupported,
                Print.Value(cluster.Spec.Version),
                KafkaVersions.Requirement
            );
    }

    private static IEnumerable<Finding> CheckHasCatalog(KafkaCluster cluster, RuleInput input)
    {
        if (KafkaVersions.Find(cluster.Spec.Version) is { IsKnown: false } version)
        {
            yield return Finding.FieldRemark(
                Path,
                $"Kafka {version.Line} is newer than this release of GitOpsKafka; the configuration is validated "
                    + $"against Kafka {version.Minor}, and feature levels are read from the brokers"
            );
        }
    }

    /// <summary>
    /// A downgrade is possible until the upgrade is finalized, or while the metadata version is unknown.
    /// </summary>
    private static IEnumerable<Finding> CheckDowngrade(KafkaCluster old, KafkaCluster cluster, RuleInput input)
    {
        if (
            old.Spec.Version != cluster.Spec.Version
            && KafkaVersions.Find(cluster.Spec.Version) is { } desired
            && MetadataSupport.IsTooNew(desired, old.Status?.MetadataVersion, old.Status?.Releases)
        )
        {
            yield return Finding.Forbidden(
                Path,
                $"cannot downgrade to {desired.Text}: metadata version is {old.Status?.MetadataVersion}"
            );
        }
    }

    private static IEnumerable<Finding> CheckUpgradePath(KafkaCluster old, KafkaCluster cluster, RuleInput input)
    {
        var running = old.Status?.Version ?? old.Spec.Version;
        if (
            cluster.Spec.Version != old.Spec.Version
            && KafkaVersions.IsOlder(running, "3.3")
            && !KafkaVersions.IsOlder(cluster.Spec.Version, "4.0")
            && KafkaVersions.Find(cluster.Spec.Version) is { } desired
        )
            yield return Finding.Forbidden(
                Path,
                $"an upgrade from {KafkaVersions.LineOf(running)} to {desired.Line} must pass through 3.9"
            );
    }

    /// <summary>
    /// This is only a warning, because the newer commit has already superseded the previous upgrade and may be its fix.
    /// </summary>
    private static IEnumerable<Finding> CheckUpgradeInProgress(KafkaCluster old, KafkaCluster cluster, RuleInput input)
    {
        if (
            old.Status?.Version is { } running
            && running != old.Spec.Version
            && cluster.Spec.Version != old.Spec.Version
            && cluster.Spec.Version != running
        )
            yield return Finding.Remark(
                Path,
                $"the upgrade from {running} to {old.Spec.Version} is not complete: "
                    + $"nodes will run three versions until all of them run {cluster.Spec.Version}"
            );
    }

    /// <summary>
    /// Applies only to manual finalization. Otherwise the worker raises the metadata version automatically.
    /// </summary>
    private static IEnumerable<Finding> CheckFinalized(KafkaCluster cluster, RuleInput input)
    {
        if (
            cluster is { Spec.Upgrade.Finalize: FinalizePolicy.Manual, Status: { } status }
            && status.Version == cluster.Spec.Version
            && KafkaVersions.Find(status.Version) is { } running
            && MetadataVersions.LevelOf(status.MetadataVersion) < MetadataSupport.HighestLevel(running, status.Releases)
            && Approval.Of(cluster)?.Covers(FinalizationOperation.ResultOf(running.Text)) != true
        )
        {
            yield return Finding.Remark(
                Path,
                $"metadata version {status.MetadataVersion} is behind Kafka {running.Text}; "
                    + $"after you have verified the upgrade, set annotation "
                    + FinalizationOperation.LineFor(running.Text)
            );
        }
    }
}
