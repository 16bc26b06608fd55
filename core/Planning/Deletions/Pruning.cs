using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// Deletes the resources that a source applied and no longer contains. Only objects with the label of that source are
/// considered.
/// </summary>
internal static class Pruning
{
    private static readonly BlockReason AwaitHandovers = new(
        OrderingBlocks.DependentDeletionPending,
        "the resource is deleted after its dependents have been handed over"
    );

    public static List<Change> Plan(
        LiveInventory inventory,
        Revision revision,
        ObservedState observed,
        PlanPolicy policy,
        Handovers handovers
    )
    {
        var deletions = PlanImmediate(inventory, revision, observed, policy, handovers).ToList();
        // A delay must not run while nothing is applied, because resuming would then delete without one.
        if (
            deletions.Count == 0
            || policy.IsPaused
            || Suspension.CheckSource(revision.Commit.Source, observed) is not null
        )
            return deletions;
        // A delay must not start for the dependents of a cluster whose deletion is not approved.
        var delayed = DeletionDelays
            .HoldServers(deletions, observed)
            .Select(deletion => Delay(deletion, revision, observed))
            .ToList();
        return [.. DeletionDelays.HoldReferenced(DeletionDelays.HoldServers(delayed, observed), observed)];
    }

    /// <summary>
    /// A deletion that waits only for another resource of the same object starts its delay too. The same commit could
    /// otherwise shorten the delay, or delete the server's users and backups, during that wait.
    /// </summary>
    private static Change Delay(Change deletion, Revision revision, ObservedState observed)
    {
        if (deletion.Blocked is null)
            return DeletionDelays.Apply(deletion, revision, observed);
        var live = observed.Find(deletion.Key)!;
        if (!Handovers.AwaitsOtherResource(deletion, live))
            return deletion;
        // Any other reason would make the next plan wait for the deadline again.
        return DeletionDelays.HasStarted(live) && Removals.BlockOf(live)!.Reason is { Code: DeletionDelays.Due } due
            ? deletion with
            {
                Blocked = due,
            }
            : DeletionDelays.Apply(deletion, revision, observed);
    }

    private static IEnumerable<Change> PlanImmediate(
        LiveInventory inventory,
        Revision revision,
        ObservedState observed,
        PlanPolicy policy,
        Handovers handovers
    )
    {
        if (!policy.Prune)
            yield break;
        var sourceLabel = revision.Commit.SourceLabel;
        var removed = inventory
            .NotInRevision.Where(live => live.Label(MetadataKeys.Source) == sourceLabel && !live.IsTerminating)
            .Select(live => ResourceKinds.ResourceOf(live.Key))
            .Where(key => !observed.Others.Contain(key) && policy.SystemResources?.FindDefault(key) is null)
            .OrderByDescending(key => ResourceKinds.Rank(key.Kind))
            .ThenBy(key => key)
            .ToList();
        var approvals = new ApprovalGate(revision, observed);
        var ignored = IgnoredManifest.FindBlocks(
            revision,
            removed.FindAll(key => !approvals.IsApproved(key)),
            observed
        );
        var planned = removed
            .Select(key => PlanOne(key, revision.Commit, observed))
            .OfType<Change>()
            .Select(deletion => handovers.Apply(KeptObjects.Apply(deletion, observed)))
            .Select(deletion => ClusterReleases.Apply(deletion, removed, revision, observed))
            .ToList();
        // A handover deletes nothing but the resource, so a move of any size is within the limits. A deletion with a
        // deadline has passed them, and must not add up with those of later commits.
        bool IsLimited(Change change) =>
            !Handovers.IsHandover(change)
            && !approvals.IsApproved(change.Key)
            && !DeletionDelays.HasStarted(observed.Find(change.Key)!);
        var limited = planned.FindAll(change => !ignored.ContainsKey(change.Key) && IsLimited(change));
        var limits = new DeletionLimits(revision, policy, limited);
        // Dependents come before the resources that they reference, so it is known by then which dependents remain.
        var deleting = new HashSet<ResourceKey>();
        var removedKeys = new HashSet<ResourceKey?>(removed);
        var awaitingHandovers = new HashSet<ResourceKey?>();
        foreach (var change in planned)
        {
            var isHandover = Handovers.IsHandover(change);
            var blocked = ignored.GetValueOrDefault(change.Key)
                ?? (change.Blocked is { } own && !OrderingBlocks.Contain(own) ? own : null)
                ?? Suspension.CheckResource(change, observed)
                ?? UnknownHeads.CheckOwn(observed.Head)
                ?? (IsLimited(change) ? limits.Check(change) : null)
                ?? (isHandover ? null : UnknownHeads.CheckOthers(change.Key, observed.Others))
                ?? CheckInUse(change.Key, revision, observed, deleting)
                ?? (isHandover ? null : approvals.CheckDeletion(change))
                ?? change.Blocked
                ?? (awaitingHandovers.Contains(change.Key) ? AwaitHandovers : null);
            if (blocked is null || OrderingBlocks.Contain(blocked))
                deleting.Add(change.Key);
            if (blocked is not null && OrderingBlocks.Contain(blocked))
                awaitingHandovers.Add(change.Parent);
            var deletion = change with { Blocked = blocked, IsParentRemoved = removedKeys.Contains(change.Parent) };
            yield return isHandover ? deletion : approvals.Describe(deletion);
        }
    }

    /// <summary>
    /// Plans the deletion of one resource, even if it is already terminating. Returns null if it no longer exists or
    /// another source has adopted it.
    /// </summary>
    public static Change? PlanOne(ResourceKey key, Commit commit, ObservedState observed)
    {
        var objectKey = ResourceKinds.ObjectOf(key);
        if (observed.Find(objectKey) is not { } live)
            return null;
        // Another tool started a propagated deletion, so it belongs to no source and to no commit.
        var isUnmanaged =
            UnmanagedResources.IsUnmanaged(live)
            || PropagatedDeletions.IsPending(live)
            || ConfirmedDeletions.IsAwaited(live);
        if (!isUnmanaged && live.Label(MetadataKeys.Source) != commit.SourceLabel)
            return null;
        var id = Planner.Hash([isUnmanaged ? "" : commit.Sha, key.ToString(), "delete", live.Uid]);
        var effects = ResourceKinds.Get(key.Kind).PlanDeletion(live, observed).ToList();
        var retainsData = effects.Exists(effect => effect is IRetainEffect);
        return new Change(
            id,
            key,
            ChangeOperation.Delete,
            isUnmanaged ? new Cause.FromKubectl(commit, []) : new Cause.FromCommit(commit),
            null,
            ToManifest(live),
            [],
            [.. effects, new Effect.DeleteObject(live.Key, live.Uid) { RetainsData = retainsData }],
            CheckDeletionProtection(live) ?? CheckReadable(live)
        );
    }

    /// <summary>
    /// Returns the live resource without its status and with only its name and namespace as metadata.
    /// </summary>
    private static JsonElement ToManifest(KubeObject live)
    {
        var json = live.ToNode();
        json.Remove("status");
        json["metadata"] = new JsonObject { ["name"] = live.Key.Name, ["namespace"] = live.Key.Namespace };
        return JsonSerializer.SerializeToElement(json);
    }

    private static BlockReason? CheckDeletionProtection(KubeObject live) =>
        DeletionProtection.IsEnabled(live)
            ? new BlockReason(
                "DeletionProtected",
                "spec.deletionProtection is true; set it to false in a separate commit, then delete the resource"
            )
            : null;

    /// <summary>
    /// Blocks the deletion of a resource that cannot be parsed, because its object in the server would be orphaned.
    /// </summary>
    private static BlockReason? CheckReadable(KubeObject live)
    {
        var kind = ResourceKinds.Get(live.Key.Type.Kind);
        return kind.Deletion.ServerObject is not { } orphan || kind.CanRead(live)
            ? null
            : new BlockReason(
                "Unreadable",
                $"{live.Key.Type.Kind} {live.Key.Name} does not match the schema of its kind, so its {orphan} "
                    + "is unknown; fix its spec with kubectl, and the deletion will proceed"
            );
    }

    /// <summary>
    /// Blocks the deletion of a resource that others still reference. A terminating dependent does not block it,
    /// because a user whose Kafka does not respond is deleted only after its cluster. A terminating dependent with
    /// deletion protection does block it, because it stays.
    /// </summary>
    /// <param name="deleting">The resources that the same plan deletes.</param>
    private static BlockReason? CheckInUse(
        ResourceKey key,
        Revision revision,
        ObservedState observed,
        HashSet<ResourceKey> deleting
    )
    {
        if (!ResourceReference.IsReferenced(ResourceKinds.Get(key.Kind)))
            return null;
        var related = new LiveRelatedResources(observed);
        var dependents = ResourceKinds
            .All.SelectMany(kind => observed.OfType(kind.Type).Values)
            .Where(live =>
                (!live.IsTerminating || DeletionProtection.IsEnabled(live))
                && (ResourceKinds.ParentOf(live) == key || KeepsReference(live, key, revision))
                && !deleting.Contains(ResourceKinds.ResourceOf(live.Key))
                && (
                    LiveRelatedResources.Read(live) is { } resource
                        ? related.MayBeEntitled(resource)
                        : live.Key.Namespace == key.Namespace
                )
            )
            .CountBy(live => live.Key.Type.Kind)
            .Select(kind => Print.Count(kind.Value, kind.Key))
            .ToList();
        return dependents.Count == 0
            ? null
            : new BlockReason(
                "InUse",
                $"this {ResourceKinds.Get(key.Kind).Noun} is still referenced by "
                    + $"{string.Join(" and ", dependents)}; delete the dependents first or in the same commit"
            );
    }

    /// <summary>
    /// Returns whether a resource refers to another one both now and after the revision is applied. The webhook denies
    /// the deletion of that one, which no status would show.
    /// </summary>
    private static bool KeepsReference(KubeObject live, ResourceKey target, Revision revision)
    {
        var committed = revision.Resources.GetValueOrDefault(ResourceKinds.ResourceOf(live.Key))?.Manifest ?? live;
        return ResourceKinds
            .Get(live.Key.Type.Kind)
            .References.Any(reference =>
                reference.TargetOf(live.Key.Namespace, live.Json) == target
                && reference.TargetOf(live.Key.Namespace, committed.Json) == target
            );
    }
}
