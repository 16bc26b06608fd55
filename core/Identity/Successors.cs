using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Identity;

/// <summary>
/// Finds the resources that still declare the object of a removed resource, in all sources and outside Git. It serves
/// one plan. Not thread-safe.
/// </summary>
internal sealed class Successors(Revision revision, ObservedState observed)
{
    private readonly LiveRelatedResources _live = new(observed);
    private ILookup<(string Kind, string? Name), Resource>? _declaredByName;

    /// <summary>Whether a resource with the same name has the same server.</summary>
    public enum Match
    {
        Same,
        Unknown,
        Different,
    }

    private IEnumerable<Revision> Revisions => observed.Others.Revisions.Prepend(revision);

    /// <summary>Returns the declared resources with the same name in Kafka, sorted by key.</summary>
    public ILookup<Match, Resource> Find(Resource old)
    {
        _declaredByName ??= Revisions
            .SelectMany(source => source.Resources.Values)
            .Select(desired => desired.Value)
            .Concat(FindUnmanaged())
            .Where(resource => resource is IServerObject)
            .ToLookup(resource => (resource.Kind, Declarations.NameOf(resource)));
        return _declaredByName[(old.Kind, Declarations.NameOf(old))]
            .Where(other => other.Key != old.Key && IsEntitled(other))
            .OrderBy(other => other.Key)
            .ToLookup(other => CompareServers(old, other));
    }

    /// <summary>Returns a source with an unknown head that could declare the object, or null.</summary>
    public ResourceKey? FindUnreadSource(Resource old)
    {
        if (!observed.Others.UncertainSources.Any() || old.TryParentKey() is not { } parent)
            return null;
        var namespaces = Declarations
            .FindOtherParents(old, _live, (own, other) => own.IsSameAs(other))
            .Append(parent)
            .SelectMany(key => FindEntitledNamespaces(old, key))
            .Append(observed.Others.ReconcilerNamespace)
            .ToHashSet(StringComparer.Ordinal);
        return observed.Others.UncertainSources.FirstOrDefault(source => namespaces.Contains(source.Namespace));
    }

    private IEnumerable<string> FindEntitledNamespaces(Resource old, ResourceKey parent)
    {
        if (_live.Find(parent) is not { } server || ResourceKinds.Of(server) is not IMultiTenantKind)
            return [parent.Namespace];
        return TenantRules
            .TenantsOf(server)
            .Where(entry => !((ITenantKind)ResourceKinds.Of(old)).CheckName(old, new(server, entry.Tenant)).Any())
            .SelectMany(entry => entry.Tenant.Namespaces ?? [])
            .Prepend(parent.Namespace);
    }

    private IEnumerable<Resource> FindUnmanaged() =>
        ResourceKinds
            .All.Where(kind => kind.ClrType.IsAssignableTo(typeof(IServerObject)))
            .SelectMany(kind => observed.OfType(kind.Type).Values)
            .Where(live => !live.IsTerminating && UnmanagedResources.IsUnmanaged(live))
            .Select(LiveRelatedResources.Read)
            .OfType<Resource>();

    /// <summary>
    /// A tenant that is not entitled to the name must not be able to prevent a deletion. The commit that moves a
    /// resource to another namespace may also add the grant.
    /// </summary>
    private bool IsEntitled(Resource resource) =>
        _live.MayBeEntitled(resource)
        || (FindDesired(resource.TryParentKey()!) is { } parent && TenantAccess.IsEntitledIn(parent, resource));

    private Match CompareServers(Resource old, Resource candidate)
    {
        if (old.TryParentKey() is not { } oldParent || candidate.TryParentKey() is not { } parent)
            return Match.Different;
        if (oldParent == parent)
            return Match.Same;
        if (Declarations.ServerOf(oldParent, _live) is not { IsComparable: true } own)
            return Match.Different;

        // The live parent knows the reported cluster ID, which takes precedence over an address in the manifest.
        var live = Declarations.ServerOf(parent, _live);
        var desired = (FindDesired(parent) as IServerResource)?.Identity;
        ServerIdentity?[] versions =
        [
            live,
            desired is { IsIdPending: true } && live is { IsIdPending: false } ? null : desired,
        ];
        var isRelated = IsRelated(old, candidate);
        if (versions.Any(identity => identity is not null && own.IsSameAs(identity)))
            return isRelated || live is { IsUnreached: false } ? Match.Same : Match.Unknown;

        var isExternal = ResourceKinds.Get(parent.Kind).Category == KindCategory.ServerObject;
        var isPending = versions.All(identity => identity is null or { IsIdPending: true });
        return isRelated && isExternal && isPending ? Match.Unknown : Match.Different;
    }

    /// <summary>
    /// Returns whether the candidate comes from someone who controls the old resource anyway. Other teams must show
    /// that they have the same server, or they could block any deletion.
    /// </summary>
    private bool IsRelated(Resource old, Resource candidate) =>
        candidate.Metadata.Namespace == old.Metadata.Namespace
        || candidate.Metadata.Namespace == ResourceIndex.NamespaceOf(old)
        || revision.Resources.ContainsKey(candidate.Key)
        || observed.Others.Revisions.Any(other =>
            other.Commit.Source.Namespace == observed.Others.ReconcilerNamespace
            && other.Resources.ContainsKey(candidate.Key)
        );

    private Resource? FindDesired(ResourceKey key) =>
        Revisions
            .Select(source => source.Resources.GetValueOrDefault(key)?.Value)
            .FirstOrDefault(resource => resource is not null);
}
