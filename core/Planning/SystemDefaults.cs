namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Plans the system resources that a source applied and no longer contains. Instead of being pruned, they return to
/// their defaults, so reverting the commit that added a manifest reverts its effect. If that source is later deleted,
/// the primary source adopts them.
/// </summary>
internal static class SystemDefaults
{
    /// <summary>Returns the defaults that are the desired state of the source.</summary>
    public static IEnumerable<DesiredResource> FindDesired(
        LiveInventory inventory,
        Revision revision,
        ObservedState observed,
        PlanPolicy policy
    )
    {
        if (policy.SystemResources is not { } system)
            return [];
        var sourceLabel = revision.Commit.SourceLabel;
        var otherSources = observed
            .Others.Revisions.Select(other => other.Commit.SourceLabel)
            .ToHashSet(StringComparer.Ordinal);
        var removed = inventory
            .NotInRevision.Where(live => !live.IsTerminating && (IsOwned(live) || IsAdoptable(live)))
            .Select(live => ResourceKinds.ResourceOf(live.Key))
            .Where(key => system.FindDefault(key) is not null)
            .OrderBy(key => ResourceKinds.Rank(key.Kind))
            .ThenBy(key => key)
            .ToList();
        // A manifest that has moved to another source or cannot be read was not removed.
        var ignored = IgnoredManifest.FindBlocks(revision, removed, observed);
        return removed
            .Where(key => !ignored.ContainsKey(key))
            .Where(key => !observed.Others.Contain(key) && observed.Others.FindUnreadSourceFor(key) is null)
            .Select(key => DesiredOf(system.FindDefault(key)!));

        bool IsOwned(KubeObject live) => live.Label(MetadataKeys.Source) == sourceLabel;

        bool IsAdoptable(KubeObject live) =>
            policy.ReconcileUnmanaged && IsOrphanAtDefaults(live, system, otherSources);

        // The deleted source may have taken the resource from this source, which must not prevent the adoption.
        DesiredResource DesiredOf(DesiredResource defaults) =>
            observed.Find(defaults.Manifest.Key) is { } live && !IsOwned(live)
                ? defaults with
                {
                    IsReleased = true,
                }
                : defaults;
    }

    /// <summary>
    /// Names the worker's field manager as the author if the resource has exactly its defaults. A user who only removes
    /// a field owns no field either, so the lack of other field managers is not enough.
    /// </summary>
    public static Change AttributeToWorker(Change change, ObservedState observed, PlanPolicy policy)
    {
        if (
            change.Cause is not Cause.FromKubectl { Managers.IsEmpty: true } cause
            || policy.SystemResources?.FindDefault(change.Key) is not { } defaults
            || observed.Find(defaults.Manifest.Key) is not { } live
        )
            return change;
        var differs = ObjectDiff
            .Between(defaults.Manifest, live, MetadataKeys.FieldManager)
            .Any(delta => PathText.IsWithin(delta.Path, "spec"));
        return differs ? change : change with { Cause = cause with { Managers = [MetadataKeys.FieldManager] } };
    }

    /// <summary>
    /// Returns whether a source that no longer exists last applied the defaults. If it applied a manifest of its own,
    /// the resource keeps that manifest, because deleting a source changes none of its resources.
    /// </summary>
    private static bool IsOrphanAtDefaults(KubeObject live, ISystemResources system, HashSet<string> otherSources) =>
        live.Label(MetadataKeys.Source) is { } sourceLabel
        && !otherSources.Contains(sourceLabel)
        && system.FindDefault(ResourceKinds.ResourceOf(live.Key)) is { } defaults
        && live.Annotation(MetadataKeys.DesiredHash) == defaults.Hash;
}
