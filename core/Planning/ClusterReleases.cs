using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Turns the deletion of a resource into a release if its cluster is removed too. A release deletes only the resource,
/// so the volumes of the cluster keep everything that a revert needs. Pure. See decision 0008.
/// </summary>
public static class ClusterReleases
{
    public static bool IsRelease(Change change) =>
        change.Effects.Any(effect => effect is Effect.LeaveInKafka { IsRelease: true });

    /// <summary>
    /// Returns the deletion as a release. It has another id, so that the worker knows what was requested.
    /// </summary>
    public static Change Of(Change deletion)
    {
        var reason = "the resource is released together with its cluster";
        if (ResourceKinds.Get(deletion.Key.Kind).Deletion.Destroys == DestructibleType.Credential)
            reason += "; the user is revoked if the cluster runs without it";
        return KeptObjects.Keep(deletion, new Effect.LeaveInKafka(reason) { IsRelease = true }) with
        {
            Id = Planner.Hash([deletion.Id, "release"]),
        };
    }

    /// <summary>Returns the deletion as a release, or unchanged if its cluster stays.</summary>
    /// <param name="removed">The resources that the same plan prunes.</param>
    internal static Change Apply(
        Change deletion,
        IReadOnlyList<ResourceKey> removed,
        Revision revision,
        ObservedState observed
    )
    {
        if (!CanBeReleased(deletion) || FindCluster(deletion.Key, observed) is not { } cluster)
            return deletion;
        var key = ResourceKinds.ResourceOf(cluster.Key);
        var isRemoved = cluster.IsTerminating
            ? !revision.Resources.ContainsKey(key) && !observed.Others.Contain(key)
            : removed.Contains(key);
        return isRemoved ? Of(deletion) : deletion;
    }

    /// <summary>
    /// A connector is deleted, because that keeps its offsets. A released connector would start again with its Connect
    /// cluster, even if Git no longer declared it.
    /// </summary>
    private static bool CanBeReleased(Change deletion) =>
        ResourceKinds.Get(deletion.Key.Kind) is { Category: KindCategory.ServerObject } kind
        && kind.Deletion.Destroys != DestructibleType.Connector
        && !deletion.Effects.Any(effect => effect is IRetainEffect);

    /// <summary>Returns the live ancestor whose volumes store the object of a resource, or null.</summary>
    private static KubeObject? FindCluster(ResourceKey key, ObservedState observed)
    {
        var live = observed.Find(key);
        while (live is not null && ResourceKinds.Get(live.Key.Type.Kind).Deletion.Destroys != DestructibleType.Volume)
            live = ResourceKinds.ParentOf(live) is { } parent ? observed.Find(parent) : null;
        return live;
    }
}
