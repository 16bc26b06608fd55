using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Tenancy;

namespace GitOpsKafka.Platform.Policies;

/// <summary>
/// Collects the acknowledgements that may have been used for each object in a server, so that a renamed or recreated
/// resource inherits them. A value in the first head counts too, because Kubernetes may have been rebuilt since its
/// use. Not thread-safe. See decision 0076.
/// </summary>
public sealed class UsedAcknowledgements
{
    private readonly Dictionary<(string Kind, string Name), List<Use>> _uses = [];
    private ObservedState _observed = ObservedState.Unknown;
    private Revision? _revision;
    private bool _hasReadHead;

    /// <summary>Returns a manifest for which the values of earlier commits allow nothing.</summary>
    public static DesiredResource MarkUsed(DesiredResource desired, IEnumerable<string> values) =>
        desired with
        {
            UsedAcknowledgements = Acknowledgements.Join(values.Select(Acknowledgements.HashOf)),
        };

    public void Update(Revision revision, ObservedState observed)
    {
        var related = new LiveRelatedResources(observed);
        var changed = ResourceKinds.All.SelectMany(kind =>
            SnapshotChanges.Between(
                _observed.Objects.GetValueOrDefault(kind.Type, []),
                observed.Objects.GetValueOrDefault(kind.Type, [])
            )
        );
        foreach (var (_, _, live) in changed)
        {
            if (
                live is not null
                && Acknowledgements.HashesOf(live) is { Length: > 0 } hashes
                && LiveRelatedResources.Read(live) is { } resource
                && related.MayBeEntitled(resource)
            )
                Add(resource, hashes, related);
        }

        if (!_hasReadHead && !ReferenceEquals(revision, _revision))
        {
            foreach (var desired in revision.Resources.Values)
                Add(desired.Value, Acknowledgements.HashesOf(desired.Manifest), related);
        }

        _hasReadHead |= observed.Head == HeadState.Current;
        _revision = revision;
        _observed = observed;
    }

    /// <returns>The hashes that a new resource starts with; null if there are none, or if it exists.</returns>
    public string? InheritedBy(DesiredResource? desired)
    {
        if (
            desired is null
            || !_uses.TryGetValue(NameOf(desired.Value), out var uses)
            || _observed.Find(desired.Manifest.Key) is { IsTerminating: false }
        )
            return desired?.UsedAcknowledgements;
        var parent = ParentOf(desired.Value);
        var server = Declarations.ServerOf(parent, new LiveRelatedResources(_observed));
        var inherited = from use in uses where use.Parent == parent || MayBeSame(use.Server, server) select use.Hash;
        return Acknowledgements.Join(inherited.Concat(desired.UsedAcknowledgements?.Split(' ') ?? []));
    }

    /// <summary>A commit that renames a cluster also creates the resources that refer to the new name.</summary>
    private static bool MayBeSame(ServerIdentity? used, ServerIdentity? server) =>
        used is not null && (server is null || server.IsIdPending || used.IsSameAs(server));

    private static (string Kind, string Name) NameOf(Resource resource) =>
        (resource.Key.Kind, ResourceKinds.Of(resource).GuardedNameOf(resource) ?? $"{resource.Key}");

    private static ResourceKey ParentOf(Resource resource) => resource.TryParentKey() ?? resource.Key;

    private void Add(Resource resource, string[] hashes, IRelatedResources related)
    {
        if (hashes.Length == 0)
            return;
        var parent = ParentOf(resource);
        var server = Declarations.ServerOf(parent, related);
        var known = _uses.GetValueOrDefault(NameOf(resource)) ?? [];
        _uses[NameOf(resource)] = [.. known.Union(hashes.Select(hash => new Use(parent, server, hash)))];
    }

    private sealed record Use(ResourceKey Parent, ServerIdentity? Server, string Hash);
}
