using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using Snapshot = System.Collections.Immutable.ImmutableDictionary<
    GitOpsKafka.Platform.Objects.ObjectKey,
    GitOpsKafka.Platform.Objects.KubeObject
>;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Caches the <see cref="ResourceIndex"/> tables of the snapshots of a kind. A table is built when a rule first needs
/// it. From then on, each watch event updates one entry, so that validating a topic costs the same among 10,000 topics
/// as among 10. Thread-safe.
/// </summary>
public static class LiveIndexes
{
    private static readonly ConditionalWeakTable<Snapshot, ConcurrentDictionary<ResourceIndex, Lazy<Table>>> Tables =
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
        foreach (var (index, table) in tables)
        {
            // This waits for a table that is still being built. Otherwise frequent events would discard every table.
            var updated = table
                .Value.Without(previous.GetValueOrDefault(changed))
                .With(next.GetValueOrDefault(changed));
            nextTables.TryAdd(index, new Lazy<Table>(updated));
        }
    }

    /// <summary>Returns the resources of a snapshot that have a key in a namespace.</summary>
    internal static ImmutableList<Resource> Find(Snapshot snapshot, ResourceIndex index, string @namespace, string key)
    {
        var table = Tables.GetOrCreateValue(snapshot).GetOrAdd(index, BuildLazily, snapshot);
        return table.Value.Entries.GetValueOrDefault((@namespace, key), []);
    }

    private static Lazy<Table> BuildLazily(ResourceIndex index, Snapshot snapshot) =>
        new(() =>
            new Table(
                index,
                snapshot
                    .Values.Select(LiveRelatedResources.Read)
                    .OfType<Resource>()
                    .GroupBy(resource => (ResourceIndex.NamespaceOf(resource), index.KeyOf(resource)))
                    .ToImmutableDictionary(group => group.Key, group => group.ToImmutableList())
            )
        );

    private sealed record Table(
        ResourceIndex Index,
        ImmutableDictionary<(string Namespace, string Key), ImmutableList<Resource>> Entries
    )
    {
        public Table With(KubeObject? live)
        {
            if (live is null || LiveRelatedResources.Read(live) is not { } resource)
                return this;
            var key = (ResourceIndex.NamespaceOf(resource), Index.KeyOf(resource));
            return this with { Entries = Entries.SetItem(key, Entries.GetValueOrDefault(key, []).Add(resource)) };
        }

        public Table Without(KubeObject? live)
        {
            if (live is null || LiveRelatedResources.Read(live) is not { } resource)
                return this;
            var key = (ResourceIndex.NamespaceOf(resource), Index.KeyOf(resource));
            var remaining = Entries[key]
                .RemoveAll(other =>
                    other.Metadata.Name == resource.Metadata.Name
                    && other.Metadata.Namespace == resource.Metadata.Namespace
                );
            return this with { Entries = remaining.IsEmpty ? Entries.Remove(key) : Entries.SetItem(key, remaining) };
        }
    }
}
