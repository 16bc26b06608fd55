using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Tenancy;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Blocks pruning if Git still contains the same topic, user or subject under another <c>metadata.name</c>. Otherwise a
/// topic would be deleted with its records, or a user would be locked out, before the new resource adopts it. Not
/// thread-safe.
/// </summary>
internal sealed class RenameGuard(Revision revision, ObservedState observed)
{
    private ILookup<Target?, DesiredResource>? _desiredByTarget;

    /// <param name="removed">A live resource that is no longer in Git.</param>
    public BlockReason? Check(ResourceKey removed)
    {
        if (
            observed.Find(ResourceKinds.ObjectOf(removed)) is not { } live
            || ResourceJson.TryRead(ResourceKinds.Get(removed.Kind), live.Json, out _) is not { } old
            || TargetOf(old) is not { } target
        )
            return null;
        _desiredByTarget ??= observed
            .Others.Revisions.Prepend(revision)
            .SelectMany(candidate => candidate.Resources.Values)
            .ToLookup(desired => TargetOf(desired.Value));
        var related = new LiveRelatedResources(observed);
        // A tenant that is not entitled to the name must not be able to prevent the deletion.
        var successor = _desiredByTarget[target].FirstOrDefault(desired => related.MayBeEntitled(desired.Value));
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
    private static Target? TargetOf(Resource resource)
    {
        var kind = ResourceKinds.Of(resource);
        return kind.GuardedNameOf(resource) is { } name ? new Target(kind.Name, kind.ParentOf(resource), name) : null;
    }

    private sealed record Target(string Kind, ResourceKey? Parent, string Name);
}
