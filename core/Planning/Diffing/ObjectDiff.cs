namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Computes what a server-side apply of the desired object would change in the live object, without calling the API
/// server. Thread-safe.
/// </summary>
/// <remarks>
/// The comparison follows the rules of Kubernetes. Quantities are compared by amount. Entries of keyed lists
/// (<see cref="MergeKeys"/>) are matched by key, and other lists are replaced as a whole. An empty object or list
/// equals an absent one, and a desired null is ignored. Server defaults and the fields of other managers are left
/// unchanged. A field that was applied earlier and is no longer desired is removed, unless another manager also owns
/// it. <see cref="AtomicObjects"/> are replaced as a whole. Nothing is allocated while nothing differs, except for
/// owned entries of keyed lists.
/// </remarks>
public static class ObjectDiff
{
    /// <summary>The annotations that workers no longer write are no drift either. The next apply removes them.</summary>
    private static readonly ImmutableArray<string> IgnoredInResources =
    [
        .. MetadataKeys.Provenance,
        .. MetadataKeys.FormerClusterRecords,
        .. new[] { "acknowledged", "applied-guards", "removals-due" }.Select(name => MetadataKeys.Prefix + name),
    ];

    /// <summary>Returns the deltas, sorted by path (ordinal). Empty if nothing would change.</summary>
    /// <param name="live">Null if the object does not exist. Every desired leaf is then a delta.</param>
    /// <param name="fieldManager">The field manager that applies the desired object.</param>
    /// <param name="ignoredKeys">
    /// The labels and annotations of the object itself that are not compared, usually
    /// <see cref="MetadataKeys.Provenance"/>.
    /// </param>
    public static ImmutableArray<FieldDelta> Between(
        KubeObject desired,
        KubeObject? live,
        string fieldManager,
        params ImmutableArray<string> ignoredKeys
    )
    {
        var deltas = default(DeltaCollector);
        new DesiredFields(desired.Key.Type, ignoredKeys).CompareObject(
            desired.Json,
            live?.Json ?? default,
            FieldContext.Root,
            ref deltas
        );
        if (live is not null)
        {
            var countBefore = deltas.Count;
            var hasPodTemplate = live.Key.Type == ResourceType.StatefulSets;
            new ReleasedFields(live, ignoredKeys, hasPodTemplate).Collect(desired, fieldManager, ref deltas);
            if (deltas.Count > countBefore)
                RemoveShared(live, fieldManager, countBefore, ref deltas);
            AtomicObjects.CollectSelectorKeys(desired, live, ref deltas);
        }

        return deltas.SortedByPath();
    }

    /// <summary>
    /// Returns the deltas of applying a manifest of one of our own kinds, sorted by path (ordinal). Its schema is
    /// known, so they include the removals from <see cref="AtomicLists"/>.
    /// </summary>
    /// <param name="isApplied">
    /// Whether the live resource was applied from this manifest. An addition to a list that GitOpsKafka still owns then
    /// came from mutating admission, which would repeat it after every apply.
    /// </param>
    public static ImmutableArray<FieldDelta> OfManifest(KubeObject manifest, KubeObject live, bool isApplied)
    {
        var deltas = Between(manifest, live, MetadataKeys.FieldManager, IgnoredInResources);
        return isApplied && !FieldOwners.IsSpecShared(live)
            ? deltas
            : Union(deltas, ListRemovals(manifest, live, isApplied));
    }

    private static ImmutableArray<FieldDelta> ListRemovals(KubeObject manifest, KubeObject live, bool isApplied) =>
        [
            .. AtomicLists
                .RemovalsOf(manifest, live)
                .Where(removal => !isApplied || !FieldOwners.IsAppliedByUs(live, removal.Path)),
        ];

    /// <summary>An atomic list is in both if one of its fields changes and another is removed.</summary>
    private static ImmutableArray<FieldDelta> Union(
        ImmutableArray<FieldDelta> deltas,
        ImmutableArray<FieldDelta> removals
    ) =>
        [
            .. deltas
                .UnionBy(removals, delta => delta.Path, StringComparer.Ordinal)
                .OrderBy(delta => delta.Path, StringComparer.Ordinal),
        ];

    // This is a separate method because a closure in the caller would be allocated on every call.
    private static void RemoveShared(KubeObject live, string fieldManager, int startIndex, ref DeltaCollector deltas) =>
        deltas.RemoveWhere(startIndex, path => FieldOwners.IsSharedBy(live, path, fieldManager));
}
