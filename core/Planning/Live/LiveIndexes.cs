using System.Runtime.CompilerServices;
using Snapshot = System.Collections.Immutable.ImmutableDictionary<
    GitOpsKafka.Core.Objects.ObjectKey,
    GitOpsKafka.Core.Objects.KubeObject
>;

namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// Caches the <see cref="ResourceIndex"/> tables and the other summaries of the snapshots of a kind. A table is built
/// when a rule first needs it. From then on, each watch event updates one entry, so that validating a topic costs the
/// same among 10,000 topics as among 10. Thread-safe.
/// </summary>
public static class LiveIndexes
{
    private static readonly ConditionalWeakTable<Snapshot, ConcurrentDictionary<object, Lazy<ILiveSummary>>> Tables =
    [];

    /// <summary>
    /// Derives the tables of a snapshot from those of its predecessor. This only saves time: without it, the tables
    /// are built again.
    /// </summary>
    /// <param name="changed">The only object in which the two snapshots differ.</param>
    public static void CarryOver(Snapshot previous, Snapshot next, ObjectKey changed)
    {
        // All kinds share the empty snapshot, so its tables may belong to another kind.
        if (previous.IsEmpty || next.IsEmpty || !Tables.TryGetValue(previous, out var tables))
            return;
        var nextTables = Tables.GetOrCreateValue(next);
        var (before, after) = (previous.GetValueOrDefault(changed), next.GetValueOrDefault(changed));
        // This waits for a table that is still being built. Otherwise frequent events would discard every table.
        foreach (var (key, table) in tables)
            nextTables.TryAdd(key, new Lazy<ILiveSummary>(table.Value.Replace(before, after)));
    }

    /// <summary>Returns the resources of a snapshot that have a key in a namespace.</summary>
    internal static IEnumerable<Resource> Find(Snapshot snapshot, ResourceIndex index, string @namespace, string key)
    {
        var table = Tables
            .GetOrCreateValue(snapshot)
            .GetOrAdd(index, static (key, source) => BuildLazily((ResourceIndex)key, source), snapshot);
        return ((LiveTable)table.Value)
            .Find(@namespace, key)
            .Select(found => LiveRelatedResources.Read(snapshot[found]))
            .OfType<Resource>();
    }

    /// <summary>Returns the summary of a snapshot that has a key, and builds it if it is missing or outdated.</summary>
    /// <param name="isCurrent">Returns whether the inputs of a summary other than the snapshot are the same.</param>
    internal static T Summarize<T>(Snapshot snapshot, object key, Func<T, bool> isCurrent, Func<T> build)
        where T : class, ILiveSummary
    {
        var tables = Tables.GetOrCreateValue(snapshot);
        if (tables.TryGetValue(key, out var cached) && cached.Value is T summary && isCurrent(summary))
            return summary;

        var built = new Lazy<ILiveSummary>(build);
        tables[key] = built;
        return (T)built.Value;
    }

    private static Lazy<ILiveSummary> BuildLazily(ResourceIndex index, Snapshot snapshot) =>
        new(() => LiveTable.Of(index, snapshot.Values));
}
