using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Blocks pruning if Git still contains the same topic, user or subject under another <c>metadata.name</c>. Otherwise a
/// topic would be deleted with its records, or a user would be locked out, before the new resource adopts it. Pure.
/// </summary>
internal static class RenameGuard
{
    /// <param name="removed">A live resource that is no longer in Git.</param>
    public static BlockReason? Check(ResourceKey removed, Revision revision, ObservedState observed)
    {
        if (
            observed.Find(ResourceKinds.ObjectOf(removed)) is not { } live
            || ResourceJson.TryRead(ResourceKinds.Get(removed.Kind), live.Json, out _) is not { } old
            || TargetOf(old) is not { } target
        )
            return null;
        var successor = observed
            .Others.Revisions.Prepend(revision)
            .SelectMany(candidate => candidate.Resources.Values)
            .FirstOrDefault(desired => desired.Key.Kind == removed.Kind && TargetOf(desired.Value) == target);
        return successor is null
            ? null
            : new BlockReason(
                "StillWanted",
                $"{successor.Key} also manages {target.Name}, which would be deleted: "
                    + $"revert the rename of the resource, or delete {removed} with kubectl"
            );
    }

    /// <returns>
    /// The parent of the resource and its name in that parent; null for a resource that exists only in Kubernetes.
    /// </returns>
    private static (ResourceKey? Parent, string Name)? TargetOf(Resource resource)
    {
        var kind = ResourceKinds.Of(resource);
        return kind.GuardedNameOf(resource) is { } name ? (kind.ParentOf(resource), name) : null;
    }
}
