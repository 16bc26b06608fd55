using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Blocks an upgrade until the clusters in <c>spec.upgrade.after</c> have completed theirs. Only full plans apply this
/// check: a worker observes only its own cluster, and an upgrade that has started continues regardless of the other
/// clusters. Pure.
/// </summary>
internal static class UpgradeWaves
{
    public const string UpgradeWaits = nameof(UpgradeWaits);

    public static Change Apply(Change change, ObservedState observed)
    {
        if (
            change is not { Blocked: null, Desired.Value: KafkaCluster { Spec.Upgrade.After.Count: > 0 } cluster }
            || change.Effects.OfType<ClusterEffect.UpgradeVersion>().FirstOrDefault() is not { } upgrade
            || !KafkaVersions.IsOlder(upgrade.From, upgrade.To)
        )
            return change;
        var related = new LiveRelatedResources(observed);
        var blocks =
            from name in cluster.Spec.Upgrade.After
            let predecessor = related.FindPredecessor(cluster, name)
            let waitReason = predecessor is null
                ? DescribeMissing(name, cluster.Metadata.Namespace)
                : WaitReasonOf(predecessor, upgrade.To)
            where waitReason is not null
            select new BlockReason(
                UpgradeWaits,
                $"KafkaCluster {name} must be upgraded first (spec.upgrade.after), but {waitReason}; "
                    + "this upgrade will start automatically afterward"
            );
        return change with { Blocked = blocks.FirstOrDefault() };
    }

    private static string DescribeMissing(string name, string @namespace) =>
        name.Contains('/')
            ? $"it does not exist or its spec.upgrade.visibleTo does not include namespace {@namespace}"
            : "it does not exist";

    /// <summary>
    /// Returns why the cluster has not completed its upgrade to the version or a newer one, or null if it has. The text
    /// contains no counts, because each new text publishes an event.
    /// </summary>
    private static string? WaitReasonOf(KafkaCluster predecessor, string version) =>
        predecessor.Status?.Version is not { } running || KafkaVersions.IsOlder(running, version)
            ? $"not all of its nodes run Kafka {version} yet"
        : !IsFinalized(predecessor, version) ? "its upgrade is not finalized yet"
        : predecessor.Status.Conditions.FirstOrDefault(IsUnhealthy) is { } unhealthy
            ? $"its condition {unhealthy.Type} is {unhealthy.Status} ({unhealthy.Reason})"
        : !predecessor.Status.Conditions.Any(condition => condition.Type == "Ready") ? "its health is unknown"
        : null;

    private static bool IsUnhealthy(Condition condition) =>
        condition.Status != "True" && !SlaCheck.IsOnlyInformational(condition);

    /// <summary>
    /// Returns whether the upgrade is finalized or does not need to be. Only the metadata version shows that the soak
    /// time has passed, even if the finalization needs manual approval.
    /// </summary>
    private static bool IsFinalized(KafkaCluster predecessor, string version)
    {
        if (predecessor.Spec.Upgrade is { Finalize: FinalizePolicy.Manual, Soak: null })
            return true;

        // The earlier cluster may have skipped a release that has no catalog. Its own release then sets the level.
        var required = HighestLevel(version) ?? HighestLevel(predecessor.Status?.Version);
        return MetadataVersions.LevelOf(predecessor.Status?.MetadataVersion) >= required;

        int? HighestLevel(string? text) =>
            KafkaVersions.Find(text) is { } release
                ? MetadataSupport.HighestLevel(release, predecessor.Status?.Releases)
                : null;
    }
}
