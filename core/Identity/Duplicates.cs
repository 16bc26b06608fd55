using GitOpsKafka.Core.Planning.Incremental;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Identity;

/// <summary>
/// Decides which of two resources manages an object that both declare: the older one. The rules miss such a pair if it
/// was admitted before the cluster IDs were known. Pure.
/// </summary>
public static class Duplicates
{
    /// <summary>The reason of the blocked change of the newer resource.</summary>
    public const string Code = "DeclaredTwice";

    /// <summary>
    /// Replaces <see cref="Code"/> if the newer resource may have the only manifest, as after a move. Removing it as a
    /// duplicate would delete the object.
    /// </summary>
    private const string WaitingForOwner = nameof(WaitingForOwner);

    /// <summary>Returns why a worker must not write for the resource yet, or null if it may.</summary>
    /// <param name="observed">Must contain the kind of the resource and the kinds of its parent.</param>
    public static BlockReason? Check(Resource resource, ObservedState observed)
    {
        if (resource is not IServerObject || resource.TryParentKey() is not { } parent)
            return null;

        // A cluster can report its ID between this check and the first write.
        var related = new LiveRelatedResources(observed);
        var others = Declarations
            .FindOthers(resource, related, (own, other) => AreBothWritten(own, other) || MayTurnOutSame(own, other))
            .Where(other => other.HoldsName())
            // TenantAccess decides between the namespaces of one parent.
            .Where(other => other.TryParentKey() != parent || other.Metadata.Namespace == resource.Metadata.Namespace);
        if (FindOlder(resource, others, observed) is not { } older)
            return null;
        if (older.TryParentKey() == parent || Declarations.ServerOf(parent, related) is not { IsIdPending: true })
            return CheckRemoved(resource, older) ?? ToBlock(resource, older);
        return new BlockReason(
            WaitingForOwner,
            $"{Declarations.Describe(resource, older)} manages the same name; waiting for {parent} to report its "
                + "cluster ID, which shows whether the cluster is the same; fix its connection if this persists; "
                + RemovalWarning(resource)
        );
    }

    /// <summary>
    /// Returns a planner that blocks the newer of two resources, even if it needs no change. Its results are never
    /// stored, so the other resource need not be an input of <see cref="IncrementalPlanner"/>.
    /// </summary>
    internal static ResourcePlanner Wrap(ResourcePlanner planResource, Revision revision, ObservedState observed)
    {
        var related = new LiveRelatedResources(observed);
        var shared = FindSharedServers(related);
        if (shared.Count == 0)
            return planResource;
        return desired =>
        {
            if (!shared.Contains(desired.Value.TryParentKey()))
                return planResource(desired);
            var others = Declarations
                .FindThroughOtherParents(desired.Value, related, AreBothWritten)
                .Where(other => other.HoldsName() && Handovers.IsDeclared(other.Key, revision, observed));
            if (FindOlder(desired.Value, others, observed) is not { } older)
                return planResource(desired);
            var difference = ResourceDifference.Of(desired, revision.Commit, observed);
            return difference.Live is { IsTerminating: true } || difference.IsOwnedByOtherSource
                ? planResource(desired)
                : TenantPlanning.Block(difference, ToBlock(desired.Value, older), clusterGeneration: 0);
        };
    }

    /// <summary>
    /// A resource that only observes a server conflicts with no other. Neither does one with other credentials for the
    /// same URL, because a hosted service can select the registry by the credentials.
    /// </summary>
    internal static bool AreBothWritten(ServerIdentity own, ServerIdentity other) =>
        !own.IsReadOnly && !other.IsReadOnly && own.Credentials == other.Credentials && own.IsSameAs(other);

    /// <summary>
    /// Returns whether the other resource may keep this one from being applied. Anyone can name a cluster ID in their
    /// own namespace, so a parent in another namespace counts only if it has reached that server.
    /// </summary>
    internal static bool IsCredible(Resource other, Resource resource, IRelatedResources related) =>
        ResourceIndex.NamespaceOf(other) == ResourceIndex.NamespaceOf(resource)
        || Declarations.ServerOf(other.TryParentKey()!, related) is { IsUnreached: false };

    /// <summary>Returns a value that sorts resources from the oldest to the newest.</summary>
    internal static (DateTimeOffset, ResourceKey) AgeOf(Resource resource, ObservedState observed) =>
        (TenantAccess.CreationTimeOf(resource, observed), resource.Key);

    private static bool MayTurnOutSame(ServerIdentity own, ServerIdentity other) =>
        own is { IsIdPending: true, IsReadOnly: false } && other is { ClusterId: not null, IsReadOnly: false };

    /// <summary>Returns the parents whose server another parent has too. Most platforms have none.</summary>
    private static HashSet<ResourceKey?> FindSharedServers(LiveRelatedResources related)
    {
        var servers = ResourceKinds
            .All.Where(kind => kind.ClrType.IsAssignableTo(typeof(IServerResource)))
            .SelectMany(kind => related.InAllNamespaces(kind.Name))
            .Select(server => (Resource: server, ((IServerResource)server).Identity))
            .ToList();
        return
        [
            .. from own in servers
            where own.Identity.IsExternal
            from other in servers
            where !ReferenceEquals(own.Resource, other.Resource) && AreBothWritten(own.Identity, other.Identity)
            from server in new[] { own.Resource, other.Resource }
            select server.Key,
        ];
    }

    private static Resource? FindOlder(Resource resource, IEnumerable<Resource> others, ObservedState observed)
    {
        var related = new LiveRelatedResources(observed);
        return others
            .Where(other =>
                IsCredible(other, resource, related) && AgeOf(other, observed).CompareTo(AgeOf(resource, observed)) < 0
            )
            .MinBy(other => AgeOf(other, observed));
    }

    /// <summary>A worker does not read Git. Any block of the older resource may be that of its removal.</summary>
    private static BlockReason? CheckRemoved(Resource resource, Resource older)
    {
        if (
            older is not IServerObject { Status.Conditions: { } conditions }
            || conditions.FirstOrDefault(condition => condition.Type == ReportedBlock.ConditionType) is not { } block
        )
            return null;
        var remedy =
            block.Reason == Handovers.StillWanted
                ? $"that resource is no longer in Git, so fix the connection of {resource.TryParentKey()}, or "
                    + "whatever else blocks the handover in the status of that resource"
                : "resolve the block in the status of that resource";
        return new BlockReason(WaitingForOwner, Explain(resource, older, remedy));
    }

    private static BlockReason ToBlock(Resource resource, Resource older)
    {
        const string Remedy = "if both are still declared, remove one of the two, which deletes nothing on the server";
        return new BlockReason(Code, Explain(resource, older, Remedy));
    }

    private static string Explain(Resource resource, Resource older, string remedy) =>
        $"{Declarations.Describe(resource, older)} also manages {NameOf(resource)} on the same server; "
        + $"{remedy}; {RemovalWarning(resource)}";

    private static string RemovalWarning(Resource resource) =>
        $"if this is the only manifest of {NameOf(resource)}, removing it deletes {NameOf(resource)} on the server";

    private static string NameOf(Resource resource) => Print.Value(Declarations.NameOf(resource)!);
}
