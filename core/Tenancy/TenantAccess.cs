using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Tenancy;

/// <summary>
/// Decides what a resource may do in a cluster of another namespace. The rules, the planner and the worker all use
/// these checks. A resource is <em>entitled</em> if the cluster grants its namespace and its name. It <em>owns</em> the
/// name if it is entitled and no resource in another namespace has precedence. Pure. See decision 0059.
/// </summary>
public static class TenantAccess
{
    /// <summary>The reason of a blocked change that the grant does not cover.</summary>
    public const string NotGranted = nameof(NotGranted);

    /// <summary>The reason of a blocked change whose name belongs to a resource in another namespace.</summary>
    public const string OwnedByAnotherNamespace = nameof(OwnedByAnotherNamespace);

    /// <summary>The reason of a blocked change that removes a grant or a user, whose clients would keep working.</summary>
    public const string AccessRemains = nameof(AccessRemains);

    private const int MaxListedFindings = 3;

    /// <summary>Returns whether the parent of the resource is in another namespace.</summary>
    public static bool IsTenantResource(Resource resource) =>
        ResourceIndex.NamespaceOf(resource) != resource.Metadata.Namespace;

    /// <summary>Returns why a tenant's resource must not be applied, or null if it may be.</summary>
    /// <param name="live">Must contain the kind of the resource.</param>
    /// <param name="planned">The resources that count toward the limits.</param>
    /// <param name="isLeaving">Selects the live resources that are about to yield their names; null for none.</param>
    public static BlockReason? CheckWrite(
        Resource resource,
        Resource cluster,
        ObservedState live,
        IRelatedResources planned,
        Func<Resource, bool>? isLeaving = null
    ) => CheckOwnership(resource, cluster, live, isLeaving) ?? ToBlock(CheckLimits(resource, cluster, planned));

    /// <summary>Returns why a tenant's resource does not own its name in Kafka, or null if it does.</summary>
    /// <param name="live">Must contain the kind of the resource.</param>
    /// <param name="isLeaving">Selects the live resources that are about to yield their names; null for none.</param>
    public static BlockReason? CheckOwnership(
        Resource resource,
        Resource cluster,
        ObservedState live,
        Func<Resource, bool>? isLeaving = null
    )
    {
        if (ToBlock(CheckEntitlement(resource, cluster)) is { } block)
            return block;
        var isTaken = KindOf(resource)
            .FindWithSameName(resource, new LiveRelatedResources(live))
            .Any(other =>
                other.Metadata.Namespace != resource.Metadata.Namespace
                && !other.IsYielding()
                && isLeaving?.Invoke(other) != true
                && IsEntitledIn(cluster, other)
                && HasPrecedence(other, resource, live)
            );
        if (!isTaken)
            return null;
        return new BlockReason(
            OwnedByAnotherNamespace,
            $"a {resource.GetType().Name} in another namespace manages the same name in Kafka; "
                + "choose another name, or have that resource deleted"
        );
    }

    /// <summary>Returns whether the resource is in the namespace of its cluster, or is entitled.</summary>
    internal static bool IsEntitledIn(Resource cluster, Resource resource) =>
        !IsTenantResource(resource) || !CheckEntitlement(resource, cluster).Any();

    /// <summary>
    /// Returns false if the cluster is known and the resource is not entitled. Such a resource must have no influence
    /// on others: it reserves no name, and does not prevent a change or a deletion.
    /// </summary>
    internal static bool MayBeEntitled(this IRelatedResources related, Resource resource) =>
        related.FindForeignCluster(resource) is not { } cluster || IsEntitledIn(cluster, resource);

    /// <summary>Returns the parent if it is known and in another namespace; otherwise null.</summary>
    internal static Resource? FindForeignCluster(this IRelatedResources related, Resource resource) =>
        IsTenantResource(resource) && resource.TryParentKey() is { } key ? related.Find(key) : null;

    /// <summary>Returns whether a message for a tenant must not name a resource of another namespace.</summary>
    internal static bool IsHiddenFrom(Resource reader, Resource other) =>
        IsTenantResource(reader) && other.Metadata.Namespace != reader.Metadata.Namespace;

    internal static IEnumerable<Finding> CheckNamespace(Resource resource, Resource cluster)
    {
        if (TenantGrant.Find(resource, cluster) is not null)
            yield break;
        yield return Finding.Forbidden(
            FieldPath.Spec.Field(ResourceKinds.Of(resource).Parent!.Field).Field("namespace"),
            $"{resource.TryParentKey()} does not list namespace {Print.Value(resource.Metadata.Namespace)} "
                + "in spec.tenants; ask the cluster's owner to add it"
        );
    }

    internal static IEnumerable<Finding> CheckName(Resource resource, Resource cluster) =>
        TenantGrant.Find(resource, cluster) is { } grant ? KindOf(resource).CheckName(resource, grant) : [];

    internal static IEnumerable<Finding> CheckLimits(Resource resource, Resource cluster, IRelatedResources related) =>
        TenantGrant.Find(resource, cluster) is { } grant ? KindOf(resource).CheckLimits(resource, grant, related) : [];

    private static IEnumerable<Finding> CheckEntitlement(Resource resource, Resource cluster) =>
        CheckNamespace(resource, cluster).Concat(CheckName(resource, cluster));

    private static ITenantKind KindOf(Resource resource) => (ITenantKind)ResourceKinds.Of(resource);

    /// <summary>The namespace of the cluster has precedence. Among tenants, the older resource has.</summary>
    private static bool HasPrecedence(Resource other, Resource resource, ObservedState live)
    {
        if (!IsTenantResource(other))
            return true;
        var byAge = CreationTimeOf(other, live).CompareTo(CreationTimeOf(resource, live));
        return byAge != 0
            ? byAge < 0
            : string.CompareOrdinal(other.Metadata.Namespace, resource.Metadata.Namespace) < 0;
    }

    /// <summary>Returns when the resource was created, or the latest possible time if it does not exist.</summary>
    internal static DateTimeOffset CreationTimeOf(Resource resource, ObservedState live)
    {
        var key = new ObjectKey(ResourceKinds.Of(resource).Type, resource.Metadata.Namespace, resource.Metadata.Name);
        if (live.Find(key) is not { } found)
            return DateTimeOffset.MaxValue;
        return found.At("metadata", "creationTimestamp")?.GetDateTimeOffset() ?? DateTimeOffset.MinValue;
    }

    private static BlockReason? ToBlock(IEnumerable<Finding> findings)
    {
        var messages = findings
            .Take(MaxListedFindings)
            .Select(finding =>
                finding.Found is null
                    ? $"{finding.Path}: {finding.Detail}"
                    : $"{finding.Path}: {finding.Found} {finding.Detail}"
            )
            .ToList();
        return messages.Count == 0 ? null : new BlockReason(NotGranted, string.Join("; ", messages));
    }
}
