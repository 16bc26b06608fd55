using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Identity;

/// <summary>
/// Turns the deletion of a resource into a handover if another resource, its successor, still declares the same topic,
/// user, subject or connector. The old resource yields until the successor is Ready, and is then deleted without its
/// object. See decision 0065. Not thread-safe.
/// </summary>
public sealed class Handovers
{
    /// <summary>The reason of a blocked deletion that cannot become a handover without the user's help.</summary>
    public const string StillWanted = nameof(StillWanted);

    private readonly Revision _revision;
    private readonly ObservedState _observed;
    private readonly LiveRelatedResources _live;
    private readonly Successors _successors;
    private readonly Dictionary<ResourceKey, Resource> _predecessors = [];

    internal Handovers(Revision revision, ObservedState observed)
    {
        (_revision, _observed) = (revision, observed);
        (_live, _successors) = (new LiveRelatedResources(observed), new Successors(revision, observed));
    }

    public static bool IsHandover(Change change) =>
        change.Effects.Any(effect => effect is Effect.LeaveInKafka { IsHandover: true });

    /// <summary>
    /// Returns the deletion as a handover. It has another id, so that the worker knows what was requested.
    /// </summary>
    /// <param name="successor">The successor, as a message names it.</param>
    public static Change Of(Change deletion, string successor = "another resource") =>
        KeptObjects.Keep(
            deletion,
            new Effect.LeaveInKafka($"{successor} declares the same name") { IsHandover = true }
        ) with
        {
            Id = Planner.Hash([deletion.Id, "handover"]),
        };

    /// <summary>
    /// Returns the block with which the status reports a possible successor, or null. A deletion that was requested
    /// before that successor was committed must wait until the reconciler ends the block.
    /// </summary>
    public static BlockReason? FindReportedBlock(KubeObject live) =>
        !live.IsTerminating
        && Removals.BlockOf(live)?.Reason is { Code: OrderingBlocks.HandoverPending or StillWanted } reason
            ? reason
            : null;

    /// <summary>Returns whether a deletion waits only for the removal of another resource of the same object.</summary>
    internal static bool AwaitsOtherResource(Change deletion, KubeObject live) =>
        deletion.Blocked?.Code == OrderingBlocks.DependentDeletionPending
        && Declarations.ReadServerObject(live) is not null;

    /// <summary>Returns whether a source contains the resource, or it exists and is not managed by Git.</summary>
    internal static bool IsDeclared(ResourceKey key, Revision revision, ObservedState observed) =>
        revision.Resources.ContainsKey(key)
        || observed.Others.Contain(key)
        || (observed.Find(key) is { IsTerminating: false } live && UnmanagedResources.IsUnmanaged(live));

    /// <summary>Returns whether the revision's source has applied a live resource, and no source contains it.</summary>
    internal static bool IsPruned(Resource live, Revision revision, ObservedState observed) =>
        live.Metadata.Labels.GetValueOrDefault(MetadataKeys.Source) == revision.Commit.SourceLabel
        && !IsDeclared(live.Key, revision, observed);

    /// <summary>Returns the deletion as a handover, blocked, or unchanged if it has no successor.</summary>
    /// <param name="deletion">The deletion of a resource that no source contains.</param>
    internal Change Apply(Change deletion)
    {
        var live = _observed.Find(deletion.Key)!;
        if (Declarations.ReadServerObject(live) is not { } old || !(_live.MayBeEntitled(old) || old.IsYielding()))
            return deletion;

        var candidates = _successors.Find(old);
        foreach (var candidate in candidates[Successors.Match.Same].Concat(candidates[Successors.Match.Unknown]))
            _predecessors.TryAdd(candidate.Key, old);
        if (candidates[Successors.Match.Same].OrderByDescending(IsReady).FirstOrDefault() is { } successor)
            return HandOver(deletion, live, old, successor);
        if (deletion.Effects.Any(effect => effect is IRetainEffect))
            return deletion;
        if (_successors.FindUnreadSource(old) is { } source)
            return deletion.BlockedBy(UnknownHeads.BlockFor(source));
        if (candidates[Successors.Match.Unknown].FirstOrDefault() is not { } possible)
            return live.IsTerminating ? deletion : OrderRemovals(deletion, old);

        var parent = TenantAccess.IsHiddenFrom(old, possible) ? "its server" : $"{possible.TryParentKey()}";
        return Block(
            deletion,
            StillWanted,
            $"{Declarations.Describe(old, possible)} declares {NameOf(old)} too, and {parent} may be the same server; "
                + "the deletion waits until that server has been reached, or the other resource is removed"
        );
    }

    /// <summary>Returns the removed resource that another one takes over from, once it was passed to Apply.</summary>
    internal Resource? PredecessorOf(ResourceKey successor) => _predecessors.GetValueOrDefault(successor);

    private Change HandOver(Change deletion, KubeObject live, Resource old, Resource successor)
    {
        var name = _revision.Resources.ContainsKey(successor.Key)
            ? successor.Key.ToString()
            : Declarations.Describe(old, successor);
        var handover = Of(deletion, name);

        // A terminating resource no longer holds its name, and it must not keep its namespace from being deleted.
        if (live.IsTerminating)
        {
            if (((IServerObject)old).MustNotLeaveTo(successor))
                return deletion;
            return _live.Find(successor.Key) is not null
                ? handover
                : Block(
                    handover,
                    StillWanted,
                    $"the resource is deleted when {name}, which declares {NameOf(old)}, exists"
                );
        }

        if (((IServerObject)old).FindHandoverObstacle(successor) is { } obstacle)
            return Block(handover, StillWanted, $"{name} cannot take over {NameOf(old)}: {obstacle}");
        return IsReady(successor)
            ? handover
            : Block(
                handover,
                OrderingBlocks.HandoverPending,
                $"{name} takes over {NameOf(old)}; this resource is deleted when that one is Ready"
            );
    }

    /// <summary>
    /// Orders the deletions if the source has removed several resources for one object. The oldest manages the object,
    /// so it deletes it, after the others have stopped holding its name. A resource that yields comes last, because its
    /// handover may already be requested. One whose delay has started comes first, so that its deadline is not lost.
    /// </summary>
    private Change OrderRemovals(Change deletion, Resource old)
    {
        var removed = Declarations
            .FindOthers(old, _observed)
            .Where(other => other.Metadata.DeletionTimestamp is null && IsPruned(other, _revision, _observed))
            .Where(other => !LacksOnlyAdoption(other, old))
            .ToList();
        if (removed.Count == 0)
            return deletion;
        var oldest = removed
            .Append(old)
            .MinBy(resource =>
                (
                    resource.IsYielding(),
                    !DeletionDelays.HasStarted(_observed.Find(resource.Key)!),
                    Duplicates.AgeOf(resource, _observed)
                )
            )!;
        return oldest.Key == old.Key
            ? Block(
                deletion,
                OrderingBlocks.DependentDeletionPending,
                $"the resource is deleted after {removed[0].Key}"
            )
            : Of(deletion, oldest.Key.ToString());
    }

    /// <summary>
    /// Returns whether a removed resource keeps the object only because it has not adopted it yet. A handover to it
    /// would leave the object without a resource, and a wait for it would postpone the start of a deletion delay.
    /// </summary>
    /// <param name="old">A resource that may delete the object.</param>
    private bool LacksOnlyAdoption(Resource removed, Resource old) =>
        removed is IServerObject { AdoptedName: null }
        && removed.TryParentKey() == old.TryParentKey()
        && Pruning.PlanOne(removed.Key, _revision.Commit, _observed) is { Blocked: null } deletion
        && deletion.Effects.Any(effect => effect is IRetainEffect and not Effect.LeaveInKafka);

    private bool IsReady(Resource successor) =>
        _observed.Find(successor.Key) is { IsTerminating: false } live
        && (
            live.IsConditionTrue("Ready")
            || IsOnlyObserved(successor, live)
            || (
                successor is IServerObject declared
                && declared.IsAppliedDespite(live.FindTrueCondition("Stalled")?.Reason)
            )
        )
        && Removals.BlockOf(live)?.Reason.Code != OrderingBlocks.HandoverPending
        && !ReconcileProgress.IsReconciling(live);

    /// <summary>
    /// Returns whether the successor has been compared with a server in the mode Observe. If its object does not exist,
    /// it never becomes Ready, and there is nothing to adopt.
    /// </summary>
    private static bool IsOnlyObserved(Resource successor, KubeObject live) =>
        successor.TryParentKey() is { } parent
        && live.FindTrueCondition("Stalled")?.Reason is { } reason
        && ResourceKinds.Get(parent.Kind).ReadOnlyReasons.Contains(reason);

    private static string NameOf(Resource resource) => Print.Value(Declarations.NameOf(resource)!);

    private static Change Block(Change change, string code, string explanation) =>
        change.BlockedBy(new BlockReason(code, explanation));
}
