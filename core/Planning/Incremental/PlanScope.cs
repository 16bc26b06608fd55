using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Incremental;

/// <summary>
/// Finds the resources that the next plan of a source must cover. A <em>family</em> is a server and the resources that
/// are applied in it. If anything about one member changes, the plan covers the whole family, but no other. The cost
/// of a change therefore depends on the size of its cluster, and not on that of the platform. Not thread-safe.
/// </summary>
internal sealed class PlanScope
{
    /// <summary>The resources of the revision, by the key of their server. A workload is its own server.</summary>
    private readonly Dictionary<ResourceKey, HashSet<ResourceKey>> _families = [];
    private readonly Dictionary<ResourceKey, KubeObject> _notInRevision = [];
    private readonly Dictionary<ResourceKey, ReportedBlock> _blocks = [];
    private readonly HashSet<ResourceKey> _changedFamilies = [];
    private readonly HashSet<string> _changedNamespaces = [];
    private readonly HashSet<ResourceKey> _unsettled = [];
    private ImmutableSortedDictionary<ResourceKey, DesiredResource> _desired = ImmutableSortedDictionary<
        ResourceKey,
        DesiredResource
    >.Empty;
    private ObservedState _observed = ObservedState.Unknown;

    /// <summary>The resources whose manifest or live object the last update found changed.</summary>
    public HashSet<ResourceKey> Changed { get; private set; } = [];

    /// <summary>Returns whether this class knows every input of the plans of a kind.</summary>
    public static bool Tracks(KindDefinition kind) => kind is ILocallyPlannedKind or { IsPlannedWithinNamespace: true };

    /// <summary>Returns whether an update is possible, which needs the same types and the same other sources.</summary>
    public bool CanUpdateTo(ObservedState observed) =>
        _observed.Objects.Keys.ToHashSet().SetEquals(observed.Objects.Keys)
        && _observed.Others.UnreadSources.SequenceEqual(observed.Others.UnreadSources)
        && SourcesOf(_observed.Others).SequenceEqual(SourcesOf(observed.Others));

    /// <summary>Makes the next plan cover a resource, even if nothing changes.</summary>
    public void Keep(ResourceKey key) => _unsettled.Add(key);

    public LiveInventory Update(Revision revision, ObservedState observed)
    {
        Changed = [];
        FindChangedManifests(revision, observed.Others);
        FindChangedObjects(observed);
        (_desired, _observed) = (revision.Resources, observed);
        foreach (var key in Changed)
            UpdateInventory(key);
        return new LiveInventory([.. _notInRevision.Values], [.. _blocks.Values]) { Unsettled = TakeUnsettled() };
    }

    private void FindChangedManifests(Revision revision, OtherSources others)
    {
        foreach (var (key, before, after) in SnapshotChanges.Between(_desired, revision.Resources))
        {
            AddChanged(key, before?.Manifest, after?.Manifest);
            if (before is not null)
                Leave(Dependencies.Of(before.Manifest), key);
            if (after is not null)
                Join(Dependencies.Of(after.Manifest), key);
        }

        foreach (var (previous, next) in _observed.Others.Revisions.Zip(others.Revisions))
        {
            foreach (var (key, before, after) in SnapshotChanges.Between(previous.Resources, next.Resources))
                AddChanged(key, before?.Manifest, after?.Manifest);
        }
    }

    private void FindChangedObjects(ObservedState observed)
    {
        // This throws if a kind was not observed, because its resources must not look absent.
        foreach (var kind in ResourceKinds.All)
            observed.OfType(kind.Type);
        foreach (var (key, before, after) in observed.ChangesSince(_observed))
            AddChanged(key, before, after);
        foreach (var (key, _, _) in SnapshotChanges.Between(_observed.Deleted, observed.Deleted))
            AddChanged(key, before: null, after: null);
        _changedFamilies.UnionWith(observed.ServersWithViewsNotIn(_observed));
        _changedFamilies.UnionWith(_observed.ServersWithViewsNotIn(observed));
    }

    private void AddChanged(ObjectKey key, KubeObject? before, KubeObject? after)
    {
        if (!Dependencies.IsAppliedInParent(key.Type.Kind))
            _changedNamespaces.Add(key.Namespace);
        if (key.Type == ResourceType.KafkaOperations)
            _changedFamilies.UnionWith(_families.Keys.Where(server => server.Namespace == key.Namespace));
        if (key.Type.Group == ResourceKinds.Group)
            AddChanged(ResourceKinds.ResourceOf(key), before, after);
    }

    private void AddChanged(ResourceKey key, KubeObject? before, KubeObject? after)
    {
        Changed.Add(key);
        AddFamilyOf(before);
        AddFamilyOf(after);
    }

    private void AddFamilyOf(KubeObject? resource)
    {
        if (resource is not null)
            _changedFamilies.Add(Dependencies.Of(resource));
    }

    private void UpdateInventory(ResourceKey key)
    {
        _notInRevision.Remove(key);
        _blocks.Remove(key);
        // A manifest and its live resource can name different servers.
        AddFamilyOf(_desired.GetValueOrDefault(key)?.Manifest);
        if (_observed.Find(key) is not { } live)
            return;
        AddFamilyOf(live);
        if (!_desired.ContainsKey(key) && (live.IsTerminating || !_observed.Others.Contain(key)))
            _notInRevision[key] = live;
        if (Removals.BlockOf(live) is { } block)
            _blocks[key] = block;
    }

    private List<DesiredResource> TakeUnsettled()
    {
        var hasClusterScopedChange = _changedNamespaces.Contains("");
        foreach (var (server, members) in _families)
        {
            if (_changedFamilies.Contains(server))
                _unsettled.UnionWith(members);
            else if (hasClusterScopedChange || _changedNamespaces.Contains(server.Namespace))
                _unsettled.Add(server);
        }

        var resources = _unsettled
            .Order()
            .Select(key => _desired.GetValueOrDefault(key))
            .OfType<DesiredResource>()
            .ToList();
        _unsettled.Clear();
        _changedFamilies.Clear();
        _changedNamespaces.Clear();
        return resources;
    }

    private void Join(ResourceKey server, ResourceKey member)
    {
        if (!_families.TryGetValue(server, out var members))
            _families[server] = members = [];
        members.Add(member);
    }

    private void Leave(ResourceKey server, ResourceKey member)
    {
        if (_families[server].Remove(member) && _families[server].Count == 0)
            _families.Remove(server);
    }

    private static IEnumerable<ResourceKey> SourcesOf(OtherSources others) =>
        others.Revisions.Select(revision => revision.Commit.Source);
}
