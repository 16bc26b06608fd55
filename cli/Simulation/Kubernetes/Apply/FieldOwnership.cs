using System.Net;

namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>
/// Computes which manager owns which fields after a write. Source:
/// https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management.
/// </summary>
internal static class FieldOwnership
{
    /// <summary>Returns the object and its managers after a server-side apply.</summary>
    /// <param name="live">Null if the object is new.</param>
    /// <exception cref="KubernetesApiException">
    /// Another manager owns a field that would change, and <paramref name="force"/> is false.
    /// </exception>
    /// <exception cref="FormatException">A keyed list is malformed.</exception>
    public static (JsonObject Json, ImmutableArray<ManagedFieldsEntry> Managers) Apply(
        JsonObject? live,
        ImmutableArray<ManagedFieldsEntry> managers,
        JsonObject config,
        ManagedFieldsEntry writer,
        bool force,
        FieldRules rules
    )
    {
        var applied = FieldSets.Of(config, rules);
        var merged = live is null
            ? (JsonObject)config.DeepClone()
            : (JsonObject)FieldMerger.Merge(live, config, rules)!;
        var before = managers.FirstOrDefault(entry => entry.Manager == writer.Manager)?.Fields ?? new FieldSet();
        var others = managers.RemoveAll(entry => entry.Manager == writer.Manager);
        var owned = others.Aggregate(applied, (all, entry) => all.Union(entry.Fields));
        FieldPruner.Prune(merged, before, owned, rules);
        var changes = FieldComparison.Between(live, merged, rules);
        if (!force)
            ThrowOnConflicts(others, changes);
        var writerEntry = writer with { Fields = FieldSets.WithoutSystemFields(applied) };
        return (merged, UpdateManagers(others, changes, writerEntry));
    }

    /// <summary>Returns the managers after an update of the whole object, such as by <c>kubectl edit</c>.</summary>
    public static ImmutableArray<ManagedFieldsEntry> Update(
        JsonObject? live,
        JsonObject written,
        ImmutableArray<ManagedFieldsEntry> managers,
        ManagedFieldsEntry writer,
        FieldRules rules
    )
    {
        var changes = FieldComparison.Between(live, written, rules);
        var before = managers.FirstOrDefault(entry => entry.Manager == writer.Manager)?.Fields ?? new FieldSet();
        var writerFields = before.Except(changes.Removed).Union(FieldSets.WithoutSystemFields(changes.Written));
        return UpdateManagers(
            managers.RemoveAll(entry => entry.Manager == writer.Manager),
            changes,
            writer with
            {
                Fields = writerFields,
            }
        );
    }

    private static ImmutableArray<ManagedFieldsEntry> UpdateManagers(
        ImmutableArray<ManagedFieldsEntry> others,
        FieldComparison changes,
        ManagedFieldsEntry writerEntry
    ) =>
        [
            .. others
                .Select(entry => entry with { Fields = entry.Fields.Except(changes.Written).Except(changes.Removed) })
                .Append(writerEntry)
                .Where(entry => !entry.Fields.IsEmpty)
                .OrderBy(entry => entry.Time)
                .ThenBy(entry => entry.Manager.Name, StringComparer.Ordinal)
                .ThenBy(entry => entry.Manager.Operation, StringComparer.Ordinal),
        ];

    private static void ThrowOnConflicts(ImmutableArray<ManagedFieldsEntry> others, FieldComparison changes)
    {
        var conflicts = others
            .SelectMany(entry =>
                entry
                    .Fields.Intersect(changes.Written)
                    .Paths()
                    .Select(path => (Owner: $"\"{entry.Manager.Name}\" using {entry.ApiVersion}", Path: path))
            )
            .OrderBy(conflict => conflict.Owner, StringComparer.Ordinal)
            .ThenBy(conflict => conflict.Path, StringComparer.Ordinal)
            .ToArray();
        if (conflicts.Length > 0)
            throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", DescribeConflicts(conflicts));
    }

    private static string DescribeConflicts((string Owner, string Path)[] conflicts) =>
        conflicts is [var only]
            ? $"Apply failed with 1 conflict: conflict with {only.Owner}: {only.Path}"
            : $"Apply failed with {conflicts.Length} conflicts: "
                + string.Join(
                    '\n',
                    conflicts
                        .GroupBy(conflict => conflict.Owner)
                        .Select(group =>
                            $"conflicts with {group.Key}:\n- "
                            + $"{string.Join("\n- ", group.Select(conflict => conflict.Path))}"
                        )
                );
}
