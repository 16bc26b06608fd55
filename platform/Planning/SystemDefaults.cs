using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Plans the system resources that a source applied and no longer contains. Instead of being pruned, they return to
/// their defaults, so reverting the commit that added a manifest reverts its effect.
/// </summary>
internal static class SystemDefaults
{
    public static IEnumerable<Change> Plan(
        LiveInventory inventory,
        Revision revision,
        ObservedState observed,
        PlanPolicy policy,
        ResourcePlanner planResource
    )
    {
        if (policy.SystemResources is not { } system)
            return [];
        var sourceLabel = revision.Commit.SourceLabel;
        var removed = inventory
            .NotInRevision.Where(live => live.Label(MetadataKeys.Source) == sourceLabel && !live.IsTerminating)
            .Select(live => ResourceKinds.ResourceOf(live.Key))
            .Where(key => system.FindDefault(key) is not null)
            .OrderBy(key => ResourceKinds.Rank(key.Kind))
            .ThenBy(key => key)
            .ToList();
        // A manifest that has moved to another source or cannot be read was not removed.
        var ignored = IgnoredManifest.FindBlocks(revision, removed);
        return removed
            .Where(key => !ignored.ContainsKey(key))
            .Where(key => !observed.Others.Contain(key) && observed.Others.FindUnreadSourceFor(key) is null)
            .Select(key => planResource(system.FindDefault(key)!))
            .OfType<Change>();
    }
}
