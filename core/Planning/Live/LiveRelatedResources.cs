using System.Runtime.CompilerServices;

namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// Provides the live resources to the rules as related resources. A resource is parsed only when a rule needs it.
/// Immutable and thread-safe.
/// </summary>
public sealed class LiveRelatedResources(ObservedState observed) : IRelatedResources
{
    private static readonly object Unreadable = new();

    // Snapshots are immutable, so all rules and requests share one list per namespace until an object of the type
    // changes.
    private static readonly ConditionalWeakTable<
        ImmutableDictionary<ObjectKey, KubeObject>,
        ConcurrentDictionary<string, Resource[]>
    > NamespaceCache = [];

    public Resource? Find(ResourceKey key) => observed.Find(key) is { } live ? Read(live) : null;

    public IEnumerable<Resource> InAllNamespaces(string kind) =>
        SnapshotOf(kind).Values.Select(Read).OfType<Resource>();

    public IEnumerable<Resource> OfKind(string kind, string @namespace)
    {
        var snapshot = SnapshotOf(kind);
        return NamespaceCache.GetOrCreateValue(snapshot).GetOrAdd(@namespace, ListOf, snapshot);
    }

    public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource => LiveIndexes.Find(SnapshotOf(typeof(T).Name), index, @namespace, key).Cast<T>();

    /// <inheritdoc cref="LiveIndexes.Summarize"/>
    internal T Summarize<T>(string kind, object key, Func<T, bool> isCurrent, Func<T> build)
        where T : class, ILiveSummary => LiveIndexes.Summarize(SnapshotOf(kind), key, isCurrent, build);

    public bool? AllowsVolumeExpansion(string storageClass) =>
        observed.FindIfObserved(new ObjectKey(ResourceType.StorageClasses, "", storageClass)) is { } found
            ? found.At("allowVolumeExpansion") is { ValueKind: JsonValueKind.True }
            : null;

    public Quantity? ClaimTemplateSize(string @namespace, string statefulSet, string template)
    {
        var live = observed.FindIfObserved(new ObjectKey(ResourceType.StatefulSets, @namespace, statefulSet));
        var templates = live?.At("spec", "volumeClaimTemplates");
        var storage = templates
            .Items()
            .FirstOrDefault(candidate => candidate.At("metadata")?.Text("name") == template)
            .At("spec", "resources", "requests", "storage");
        return Quantity.TryParse(storage?.ToString(), out var size) ? size : null;
    }

    private ImmutableDictionary<ObjectKey, KubeObject> SnapshotOf(string kind) =>
        observed.OfType(ResourceKinds.Get(kind).Type);

    private static Resource[] ListOf(string @namespace, ImmutableDictionary<ObjectKey, KubeObject> snapshot) =>
        [.. snapshot.Values.Where(live => live.Key.Namespace == @namespace).Select(Read).OfType<Resource>()];

    /// <returns>Null if the object does not match its schema because it predates the current one.</returns>
    internal static Resource? Read(KubeObject live) =>
        (live.Parsed ??= ResourceJson.TryRead(ResourceKinds.Get(live.Key.Type.Kind), live.Json, out _) ?? Unreadable)
        as Resource;
}
