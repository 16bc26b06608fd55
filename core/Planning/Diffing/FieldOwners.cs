namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Reads from <c>metadata.managedFields</c> which field managers own the fields of a live object, in order to identify
/// who changed them. Thread-safe.
/// </summary>
public static class FieldOwners
{
    /// <summary>
    /// Returns the field managers that own any of the fields, except for <see cref="MetadataKeys.IsAutomated"/> ones.
    /// The result is distinct and in ordinal order. It is empty if no owner can be identified, as for a field that
    /// was removed.
    /// </summary>
    public static ImmutableArray<string> Of(KubeObject live, IEnumerable<FieldDelta> deltas) =>
        Of(live, deltas, since: "");

    /// <summary>Returns the distinct names of the owners of one field, in ordinal order.</summary>
    public static ImmutableArray<string> ManagersOf(KubeObject live, string path) =>
        Of(live, [new FieldDelta(path, null, null)]);

    /// <summary>
    /// Like <see cref="Of(KubeObject, IEnumerable{FieldDelta})"/>, but returns only the field managers that wrote after
    /// GitOpsKafka did, or in the same second.
    /// </summary>
    public static ImmutableArray<string> SinceLastApply(KubeObject live, IEnumerable<FieldDelta> deltas) =>
        Of(
            live,
            deltas,
            ManagedFields
                .WithTimes(live)
                .Where(entry => ManagedFields.HasManager(entry, MetadataKeys.FieldManager))
                .Select(entry => entry.Text("time"))
                .Max(StringComparer.Ordinal)
                ?? ""
        );

    /// <param name="since">A timestamp in the format of the API server, which sorts chronologically as text.</param>
    private static ImmutableArray<string> Of(KubeObject live, IEnumerable<FieldDelta> deltas, string since)
    {
        var paths = deltas.Select(delta => delta.Path).ToList();
        return
        [
            .. ManagedFields
                .WithTimes(live)
                .Where(entry => !MetadataKeys.IsAutomated(entry.Text("manager")))
                .Where(entry => string.CompareOrdinal(entry.Text("time") ?? "", since) >= 0)
                .Where(entry => paths.Exists(path => OwnedPaths.Overlap(entry, live.Key.Type, path)))
                .Select(entry => entry.Text("manager") ?? "")
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>Returns the time of the last write by an owner of the field, or null if there is no owner.</summary>
    internal static DateTimeOffset? LastWriteTime(KubeObject live, string path) =>
        ManagedFields
            .WithTimes(live)
            .Where(entry => OwnedPaths.Overlap(entry, live.Key.Type, path))
            .Max(entry => TimeText.TryParse(entry.Text("time")));

    /// <summary>
    /// Returns whether another field manager also owns the field, so that it would remain if the given manager released
    /// it.
    /// </summary>
    internal static bool IsSharedBy(KubeObject live, string path, string fieldManager) =>
        ManagedFields
            .Of(live)
            .Any(entry =>
                !ManagedFields.IsAppliedBy(entry, fieldManager) && OwnedPaths.Overlap(entry, live.Key.Type, path)
            );

    /// <summary>
    /// Returns whether GitOpsKafka applied the current value of the field. A field manager that changes a value becomes
    /// its owner.
    /// </summary>
    internal static bool IsAppliedByUs(KubeObject live, string path) =>
        ManagedFields.AppliedByUs(live).Any(entry => OwnedPaths.Overlap(entry, live.Key.Type, path));

    /// <summary>
    /// Like <see cref="IsAppliedByUs"/>, for one key of a map. A field manager can own the map itself without
    /// any of its keys.
    /// </summary>
    internal static bool IsKeyAppliedByUs(KubeObject live, string path) =>
        ManagedFields.AppliedByUs(live).Any(entry => OwnedPaths.Of(entry, live.Key.Type).Contains(path));

    /// <summary>Returns whether a field manager that <see cref="MetadataKeys.IsAutomated"/> owns one key of a map.</summary>
    internal static bool IsKeyAutomated(KubeObject live, string path) =>
        ManagedFields
            .Of(live)
            .Any(entry =>
                MetadataKeys.IsAutomated(entry.Text("manager")) && OwnedPaths.Of(entry, live.Key.Type).Contains(path)
            );

    /// <summary>Returns whether a field manager other than GitOpsKafka owns a part of the spec.</summary>
    internal static bool IsSpecShared(KubeObject live)
    {
        foreach (var entry in ManagedFields.Of(live))
        {
            var ownsSpec = !JsonFields.Find(ManagedFields.OwnedFields(entry), "f:spec"u8).IsMissing();
            if (ownsSpec && !ManagedFields.IsAppliedBy(entry, MetadataKeys.FieldManager))
                return true;
        }

        return false;
    }
}
