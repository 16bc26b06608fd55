using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Backups.Status;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>
/// Plans one backup or restore: the resource and its generated objects. The live status supplies the worker's image,
/// and the source and the end of a restore, so every process plans the same objects. See decision 0046.
/// </summary>
internal static class BackupPlanning
{
    /// <summary>
    /// Stands in for the image in the plan of a resource that does not exist yet. It is never applied, because a worker
    /// plans again after it has created the resource.
    /// </summary>
    public static readonly WorkerImage PreviewImage = new() { Name = "gitopskafka" };

    public static Change? Plan(ResourceDifference difference, ObservedState observed)
    {
        var identity = BackupIdentity.Of(difference.Desired.Value, difference.Live?.Uid ?? "");
        if (TerminatingResources.IsBeingDeleted(identity.ClusterKey, observed))
            return null;

        var objects = observed.Objects.ContainsKey(ResourceType.StatefulSets)
            ? CompareObjects(identity, difference.Live, observed)
            : null;
        if (objects is null or { Pending: not null })
            return difference.MustApply ? difference.ToChange([], ExternalDifferences.None, null) : null;
        // Only a change clears a rejection from the status after the rejected commit was reverted.
        if (!difference.MustApply && objects.AreUpToDate && PodHealth.FindRejection(difference.Live) is null)
            return PlanRetention(difference);

        Effect[] deletions = [.. objects.Obsolete.Select(live => new Effect.DeleteObject(live.Key, live.Uid))];
        var external = difference.IsManifestApplied
            ? ExternalDifferences.Of(objects.Outdated, observed).With(deletions.FirstOrDefault())
            : ExternalDifferences.None;
        return difference.ToChange(
            [.. objects.Outdated.Select(child => child.ToEffect()), .. deletions],
            external,
            null
        );
    }

    /// <summary>This is a change of its own, so that no edit or repair waits for its approval.</summary>
    private static Change? PlanRetention(ResourceDifference difference) =>
        BackupResources.Read(difference.Live!) is KafkaBackup { Status.UnapprovedRetention: { } retention } backup
        && retention == backup.Spec.Retention
        && !backup.Spec.Suspend
            ? difference.ToChange([new ShortenRetention(retention)], ExternalDifferences.None, null)
            : null;

    private static BackupObjects CompareObjects(BackupIdentity identity, KubeObject? live, ObservedState observed)
    {
        if (live is null)
            return BackupObjects.Of(identity, PreviewImage, needsPods: true, observed);

        var resource = BackupResources.Read(live);
        var needsPods = resource is not KafkaRestore { NeedsPod: false };
        identity = identity with { RecordedSource = (resource as KafkaRestore)?.Status?.Source };
        return BackupObjects.Of(identity, BackupResources.StatusOf(resource)?.WorkerImage, needsPods, observed);
    }
}
