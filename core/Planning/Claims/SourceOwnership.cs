namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>
/// Resolves a resource that two sources contain. The source that owns it keeps it, and the other source gets a blocked
/// change. If neither owns it yet, the first source by name creates it. When the owner removes the manifest, the other
/// source adopts the resource unchanged, with its data. Pure.
/// </summary>
public static class SourceOwnership
{
    /// <summary>The reason of the blocked change. The explanation is part of the change id.</summary>
    public const string Code = "HeldByAnotherSource";

    /// <returns>A blocked change for each resource that belongs to another source, sorted by key.</returns>
    internal static ImmutableArray<Change> Plan(
        IEnumerable<DesiredResource> resources,
        Commit commit,
        ObservedState observed
    ) =>
        observed.Others.IsEmpty
            ? []
            : [.. resources.Select(desired => PlanOne(desired, commit, observed)).OfType<Change>()];

    /// <summary>
    /// Returns the resources that are not blocked. Those that another source has released are flagged, because it then
    /// no longer matters whether that source took them from this one earlier.
    /// </summary>
    internal static IEnumerable<DesiredResource> AvailableResources(
        IEnumerable<DesiredResource> resources,
        ObservedState observed,
        ImmutableArray<Change> ownedElsewhere
    )
    {
        var otherSources = observed
            .Others.Revisions.Select(other => other.Commit.SourceLabel)
            .ToHashSet(StringComparer.Ordinal);
        return resources
            .ExceptBy(ownedElsewhere.Select(change => change.Key), desired => desired.Key)
            .Select(desired =>
                observed.Find(desired.Manifest.Key)?.Label(MetadataKeys.Source) is { } sourceLabel
                && otherSources.Contains(sourceLabel)
                    ? desired with
                    {
                        IsReleased = true,
                    }
                    : desired
            );
    }

    private static Change? PlanOne(DesiredResource desired, Commit commit, ObservedState observed) =>
        CheckOwnership(desired, commit, observed) is not { } reason
            ? null
            : new Change(
                Planner.Hash([commit.Sha, desired.Key.ToString(), Code, reason.Explanation]),
                desired.Key,
                ChangeOperation.Update,
                new Cause.FromCommit(commit),
                desired,
                desired.Manifest.Json,
                [],
                [],
                reason
            );

    private static BlockReason? CheckOwnership(DesiredResource desired, Commit commit, ObservedState observed)
    {
        var sourceLabel = observed.Find(desired.Manifest.Key)?.Label(MetadataKeys.Source);
        if (sourceLabel == commit.SourceLabel)
            return null;
        if (
            observed.Others.UnreadSources.FirstOrDefault(source => MetadataKeys.SourceLabelOf(source) == sourceLabel) is
            { } unreadSource
        )
            return new BlockReason(Code, $"{unreadSource} owns this resource, and that source has no active revision");
        var otherCommits = observed
            .Others.Revisions.Where(other => other.Resources.ContainsKey(desired.Key))
            .Select(other => other.Commit)
            .ToList();
        var owner = otherCommits.Find(other => other.SourceLabel == sourceLabel)
            ?? otherCommits.Find(other => other.Source < commit.Source);
        return owner is null
            ? null
            : new BlockReason(
                Code,
                $"{owner.Source} also contains this resource and owns it; "
                    + "remove the manifest from one of the two repositories"
            );
    }
}
