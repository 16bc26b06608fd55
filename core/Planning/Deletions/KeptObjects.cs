using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// Finds the deletions that must leave Kafka unchanged, because the topic or user is not the resource's to delete. Such
/// a deletion is not blocked, so that it never keeps a namespace from being deleted. Pure.
/// </summary>
public static class KeptObjects
{
    /// <summary>Returns whether <see cref="FindReason"/> can have a result for the resource.</summary>
    public static bool NeedsCheck(KubeObject live) =>
        ResourceKinds.ParentOf(live) is { } parent
        && (parent.Namespace != live.Key.Namespace || PropagatedDeletions.IsPending(live));

    /// <summary>Returns why Kafka must not be changed, as a phrase that follows "because", or null.</summary>
    /// <param name="cluster">The live parent of the resource.</param>
    /// <param name="observed">Must contain the kind of the resource.</param>
    public static string? FindReason(KubeObject live, KubeObject cluster, ObservedState observed)
    {
        if (LiveRelatedResources.Read(live) is not { } resource || LiveRelatedResources.Read(cluster) is not { } parent)
            return "the resource or its cluster does not match the schema of its kind";
        // The removal of a grant waits for this revocation, although kubectl has already made it live.
        if (
            ResourceKinds.Of(resource) is ITenantKind kind
            && kind.HasGivenAccess(resource)
            && !TenantAccess.IsEntitledIn(parent, resource)
        )
        {
            var accepted = Acceptance.Of(cluster).FindVersion(cluster);
            if (accepted is null && Acceptance.Of(cluster) != Acceptance.None && HasOwnName(kind, resource, observed))
                return null;
            parent = accepted ?? parent;
        }

        if (
            TenantAccess.IsTenantResource(resource)
            && TenantAccess.CheckOwnership(resource, parent, observed, MustNotInherit) is { } block
        )
        {
            return block.Code == TenantAccess.NotGranted
                ? $"{parent.Key} does not grant this name to namespace {live.Key.Namespace}"
                : "a resource in another namespace manages the same name";
        }

        return null;

        bool MustNotInherit(Resource other) =>
            other is IServerObject { AdoptedName: null } && (resource as IServerObject)?.MustNotLeaveTo(other) == true;
    }

    /// <summary>
    /// If kubectl has edited a cluster from Git, its earlier grants are unknown. A name was then the tenant's if a worker
    /// has applied it for this resource, and for no other.
    /// </summary>
    private static bool HasOwnName(ITenantKind kind, Resource resource, ObservedState observed) =>
        ((IServerObject)resource).AdoptedName == Declarations.NameOf(resource)
        && kind.FindWithSameName(resource, new LiveRelatedResources(observed))
            .All(other => other is IServerObject { AdoptedName: null } || other.Key == resource.Key);

    /// <summary>Returns the deletion with only the effect that deletes the Kubernetes object.</summary>
    public static Change Keep(Change deletion, string reason) => Keep(deletion, new Effect.LeaveInKafka(reason));

    /// <inheritdoc cref="Keep(Change, string)"/>
    internal static Change Keep(Change deletion, Effect.LeaveInKafka kept) =>
        deletion with
        {
            Effects =
            [
                kept,
                .. deletion.Effects.OfType<Effect.DeleteObject>().Select(effect => effect with { RetainsData = true }),
            ],
        };

    public static bool IsKept(Change deletion) => deletion.Effects.Any(effect => effect is Effect.LeaveInKafka);

    /// <summary>Checks a deletion of a full plan. If its cluster is unknown, only the worker can decide.</summary>
    internal static Change Apply(Change deletion, ObservedState observed)
    {
        var live = observed.Find(deletion.Key)!;
        if (!NeedsCheck(live) || observed.Find(ResourceKinds.ParentOf(live)!) is not { } cluster)
            return deletion;
        return FindReason(live, cluster, observed) is { } reason ? Keep(deletion, reason) : deletion;
    }
}
