using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Plans the finalization of an upgrade. It is a separate change, planned when no other work remains and all nodes run
/// the new version. Until it is applied, the upgrade can be reverted in Git. Pure.
/// </summary>
public static class FinalizePlanning
{
    /// <summary>The reason of the blocked change while the finalization is not approved.</summary>
    internal const string NotApproved = "FinalizeNotApproved";

    /// <summary>The field that reports the metadata version.</summary>
    internal const string Path = "status.metadataVersion";

    /// <summary>
    /// Returns whether the deltas describe a finalization that the live status reports as complete, regardless of who
    /// performed it.
    /// </summary>
    public static bool IsDone(IEnumerable<FieldDelta> deltas, KubeObject? live) =>
        deltas.FirstOrDefault(delta => delta.Path == Path)?.After is { ValueKind: JsonValueKind.String } target
        && live?.Status.MetadataVersion is { } current
        && target.ValueEquals(current);

    /// <returns>
    /// Null if there is nothing to finalize, if the status does not report the metadata version yet, or if another
    /// change is being continued.
    /// </returns>
    internal static Change? Plan(ResourceDifference difference, KafkaCluster cluster, ObservedState observed)
    {
        if (
            difference.Live is not { } live
            || live.Status.MetadataVersion is not { } from
            || KafkaVersions.Find(cluster.Spec.Version) is not { } version
        )
            return null;
        if (TargetMetadataVersion(version, live) is not { } to)
            return null;
        // The id excludes the commit. Otherwise every commit would report the change as blocked again.
        var id = Planner.Hash(["finalize", difference.Desired.Key.ToString(), live.Uid, from, to]);
        var effect = new ClusterEffect.Finalize(from, to) { IsProtocolUpgrade = cluster.Spec.Zookeeper is not null };
        var delta = Comparison.Delta(Path, from, to);
        var finalization = FixedChanges.ForFinalization(difference, cluster, observed, id, delta, effect);
        if (finalization is null || cluster.Spec.Upgrade.Finalize == FinalizePolicy.Auto)
            return finalization;
        var reason =
            $"all nodes run Kafka {version.Text}, and spec.upgrade.finalize is Manual: "
            + "until the upgrade is finalized, you can revert it in Git";
        return FinalizationOperation.AwaitApproval(finalization, version.Text, reason);
    }

    /// <summary>
    /// Returns whether the live cluster has a finalization that needs an approval, regardless of any other planned or
    /// pending change.
    /// </summary>
    internal static bool IsAwaitingApproval(KubeObject live) =>
        ReadableClusters.TryRead(live) is { Spec.Upgrade.Finalize: FinalizePolicy.Manual } cluster
        && KafkaVersions.Find(cluster.Spec.Version) is { } version
        && TargetMetadataVersion(version, live) is not null;

    /// <summary>Returns whether the upgrade from a version is finalized without a further approval.</summary>
    internal static bool FollowsUpgrade(string from, KafkaCluster cluster, KubeObject live)
    {
        var version = cluster.Spec.Version;
        // A patch release has the metadata version of its release line.
        var isNewLine =
            KafkaVersions.IsOlder(from, version) && KafkaVersions.LineOf(from) != KafkaVersions.LineOf(version);
        var isApproved =
            (Approval.Of(cluster) ?? Approval.Of(live))?.Covers(FinalizationOperation.ResultOf(version)) == true;
        return isNewLine && (cluster.Spec.Upgrade.Finalize == FinalizePolicy.Auto || isApproved);
    }

    /// <summary>
    /// Returns the metadata version to finalize, or null if the cluster has it or it is not known yet.
    /// </summary>
    internal static string? TargetMetadataVersion(KafkaVersion version, KubeObject live)
    {
        var current = MetadataVersions.LevelOf(live.Status.MetadataVersion);
        return MetadataSupport.HighestLevel(version, ObservedReleases.Of(live)) is { } highest && current < highest
            ? MetadataVersions.NameOf(highest)
            : null;
    }
}
