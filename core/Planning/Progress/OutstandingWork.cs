using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>
/// A change that was accepted earlier and is not complete. Its manifest is already stored, so only the status and the
/// servers show that work remains. Immutable.
/// </summary>
/// <param name="Reason">The reason of the status condition; null if the status has none.</param>
/// <param name="Message">The message of the status condition; null if the status has none.</param>
/// <param name="Effects">What remains to be done, as far as it was observed. May be empty.</param>
public sealed record OutstandingWork(
    ResourceKey Key,
    OutstandingState State,
    string? Reason,
    string? Message,
    ImmutableArray<Effect> Effects
)
{
    /// <summary>Returns the outstanding work of the resources that the plan covers.</summary>
    /// <param name="changes">All planned changes, including those in progress.</param>
    /// <returns>In apply order. A resource that has a new change is left out.</returns>
    internal static ImmutableArray<OutstandingWork> Of(
        Revision revision,
        ObservedState observed,
        PlanPolicy policy,
        ImmutableArray<Change> changes
    )
    {
        var byKey = changes.ToLookup(change => change.Key);
        var outstanding = ImmutableArray.CreateBuilder<OutstandingWork>();
        foreach (var kind in ResourceKinds.All.Where(kind => kind.Category != KindCategory.Source))
        {
            foreach (var live in observed.OfType(kind.Type).Values.OrderBy(live => live.Key))
            {
                var planned = byKey[ResourceKinds.ResourceOf(live.Key)].ToList();
                var hasNewChange = planned.Exists(change => !change.IsInProgress);
                if (!hasNewChange && IsCovered(live, revision, policy) && StateOf(live) is { } state)
                    outstanding.Add(Of(live, state, planned));
            }
        }

        return outstanding.ToImmutable();
    }

    private static bool IsCovered(KubeObject live, Revision revision, PlanPolicy policy)
    {
        if (revision.Resources.ContainsKey(ResourceKinds.ResourceOf(live.Key)))
            return true;
        return UnmanagedResources.IsUnmanaged(live)
            ? policy.ReconcileUnmanaged
            : policy.Prune && live.Label(MetadataKeys.Source) == revision.Commit.SourceLabel;
    }

    private static OutstandingWork Of(KubeObject live, OutstandingState state, List<Change> planned)
    {
        var condition = live.FindTrueCondition("Stalled") ?? live.FindTrueCondition("Reconciling");
        return new OutstandingWork(
            ResourceKinds.ResourceOf(live.Key),
            state,
            condition?.Reason,
            condition?.Message,
            [.. planned.SelectMany(change => change.Effects)]
        );
    }

    private static OutstandingState? StateOf(KubeObject live)
    {
        if (live.IsTerminating)
            return OutstandingState.Deleting;
        if (FailedAttempt.Of(live) is not null || ReconcileProgress.ClusterMissingSince(live) is not null)
            return OutstandingState.Retrying;
        if (Hold.ReportedBy(live) is not null)
            return OutstandingState.Retrying;
        if (ReconcileProgress.IsReconciling(live))
            return OutstandingState.Progressing;
        return live.IsConditionTrue("Stalled") ? OutstandingState.Stalled : null;
    }
}

/// <summary>Why an accepted change is not complete.</summary>
public enum OutstandingState
{
    /// <summary>A worker is applying it.</summary>
    Progressing,

    /// <summary>It waits for a dependency and is retried automatically.</summary>
    Retrying,

    /// <summary>It failed and needs a fix.</summary>
    Stalled,

    /// <summary>The resource is being deleted.</summary>
    Deleting,
}
