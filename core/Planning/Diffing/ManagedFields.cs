namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>Reads <c>metadata.managedFields</c>. Thread-safe.</summary>
public static class ManagedFields
{
    /// <summary>Returns the entries. Use <see cref="WithTimes"/> to read their times.</summary>
    public static JsonElement.ArrayEnumerator Of(KubeObject live) =>
        live.At("metadata", "managedFields") is { ValueKind: JsonValueKind.Array } entries
            ? entries.EnumerateArray()
            : default;

    /// <summary>Returns the entries of the applies of GitOpsKafka's main field manager.</summary>
    public static IEnumerable<JsonElement> AppliedByUs(KubeObject live) =>
        Of(live).Where(entry => IsAppliedBy(entry, MetadataKeys.FieldManager));

    public static JsonElement.ArrayEnumerator WithTimes(KubeObject live) =>
        live.SharedManagedFields is { } shared
            ? JsonSerializer.SerializeToElement(shared.ToNode()).EnumerateArray()
            : Of(live);

    public static JsonElement OwnedFields(JsonElement entry) => JsonFields.Find(entry, "fieldsV1"u8);

    public static bool IsAppliedBy(JsonElement entry, string fieldManager) =>
        HasManager(entry, fieldManager)
        && JsonFields.Find(entry, "subresource"u8).IsMissing()
        && JsonFields.Find(entry, "operation"u8) is { ValueKind: JsonValueKind.String } operation
        && operation.ValueEquals("Apply"u8);

    public static bool HasManager(JsonElement entry, string fieldManager) =>
        JsonFields.Find(entry, "manager"u8) is { ValueKind: JsonValueKind.String } manager
        && manager.ValueEquals(fieldManager);

    /// <summary>Returns whether the value is owned as a whole: a scalar, an atomic list or an empty object.</summary>
    public static bool IsLeaf(JsonElement owned) =>
        owned.ValueKind != JsonValueKind.Object || owned.GetPropertyCount() == (OwnsNodeItself(owned) ? 1 : 0);

    /// <summary>Returns whether the manager owns the existence of the node, and not only fields inside it.</summary>
    public static bool OwnsNodeItself(JsonElement owned) =>
        owned.ValueKind == JsonValueKind.Object && owned.TryGetProperty("."u8, out _);

    /// <summary>Parses a list key such as <c>k:{"name":"kafka"}</c>.</summary>
    internal static (JsonElement ParseKey, ImmutableArray<MergeKey> Keys) ParseKey(string name)
    {
        var key = JsonElement.Parse(name.AsSpan(2));
        return (key, [.. key.EnumerateObject().Select(property => new MergeKey(property.Name))]);
    }

    /// <summary>Parses a set member such as <c>v:"kubernetes.io/pvc-protection"</c>.</summary>
    public static JsonElement ParseValue(string name) => JsonElement.Parse(name.AsSpan(2));
}
