namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Provides the related resources that the webhook sees once a plan is applied. A resource that the plan leaves alone
/// is the live one, with its status, whichever source it belongs to. Immutable and thread-safe.
/// </summary>
internal sealed class PlannedRelatedResources : IRelatedResources
{
    private readonly LiveRelatedResources _live;
    private readonly RelatedResourceSet _written;
    private readonly HashSet<ResourceKey> _changed;

    public PlannedRelatedResources(Plan plan, ObservedState observed)
    {
        var changes = plan.Changes.Where(ReplacesLiveResource).ToList();
        _live = new LiveRelatedResources(observed);
        _written = new RelatedResourceSet(
            changes.Select(change => change.Desired?.Value).OfType<Resource>(),
            isComplete: false
        );
        _changed = [.. changes.Select(change => change.Key)];
    }

    public Resource? Find(ResourceKey key) => _changed.Contains(key) ? _written.Find(key) : _live.Find(key);

    public IEnumerable<Resource> InAllNamespaces(string kind) =>
        Merge(_live.InAllNamespaces(kind), _written.InAllNamespaces(kind));

    public IEnumerable<Resource> OfKind(string kind, string @namespace) =>
        Merge(_live.OfKind(kind, @namespace), _written.OfKind(kind, @namespace));

    public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource =>
        Merge(_live.FindByIndex(index, @namespace, key), _written.FindByIndex(index, @namespace, key));

    public bool? AllowsVolumeExpansion(string storageClass) => _live.AllowsVolumeExpansion(storageClass);

    public Quantity? ClaimTemplateSize(string @namespace, string statefulSet, string template) =>
        _live.ClaimTemplateSize(@namespace, statefulSet, template);

    private static bool ReplacesLiveResource(Change change) =>
        (change.Blocked is null || OrderingBlocks.Contain(change.Blocked))
        && (change.Operation == ChangeOperation.Delete || ManifestRisks.FindApply(change) is not null);

    private IEnumerable<T> Merge<T>(IEnumerable<T> live, IEnumerable<T> written)
        where T : Resource => live.Where(resource => !_changed.Contains(resource.Key)).Concat(written);
}
