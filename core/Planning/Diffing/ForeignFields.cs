using System.Runtime.CompilerServices;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Finds the fields that another field manager has added to the spec of a resource from Git. They stay in the resource,
/// but no server receives them, because changes are planned from the manifest. Thread-safe.
/// </summary>
internal static class ForeignFields
{
    // All topics of a cluster need the same result, and a live object is immutable.
    private static readonly ConditionalWeakTable<KubeObject, KubeObject> Cache = [];

    public static bool ExistIn(KubeObject? live) => live is not null && !ReferenceEquals(RemoveFrom(live), live);

    /// <returns>The same instance if it has no such field.</returns>
    public static KubeObject RemoveFrom(KubeObject live) =>
        FieldOwners.IsSpecShared(live) ? Cache.GetValue(live, WithOwnFieldsOnly) : live;

    private static KubeObject WithOwnFieldsOnly(KubeObject live)
    {
        var owned = ManagedFields
            .AppliedByUs(live)
            .Select(entry => JsonFields.Find(ManagedFields.OwnedFields(entry), "f:spec"u8))
            .FirstOrDefault();
        var json = live.ToNode();
        var schema = KindSchema.Of(ResourceKinds.Get(live.Key.Type.Kind)).Spec;
        return Remove(json["spec"], owned, schema) ? KubeObject.Of(live.Key.Type, json) : live;
    }

    /// <returns>Whether anything was removed.</returns>
    private static bool Remove(JsonNode? value, JsonElement owned, SchemaNode? schema)
    {
        // An object that was applied empty is a leaf too, but it has no owned fields.
        if (owned.IsMissing() || (ManagedFields.IsLeaf(owned) && schema is not (SchemaNode.Map or SchemaNode.Object)))
            return false;
        return (value, schema) switch
        {
            (JsonObject fields, _) => RemoveFields(fields, owned, schema as SchemaNode.Object),
            (JsonArray entries, SchemaNode.List { Key: { } key } list) => RemoveFromEntries(entries, owned, key, list),
            _ => false,
        };
    }

    /// <summary>Keeps required fields and lists, which another manager owns if it has only changed them.</summary>
    private static bool RemoveFields(JsonObject fields, JsonElement owned, SchemaNode.Object? schema)
    {
        var hasRemoved = false;
        foreach (var (name, value) in fields.ToList())
        {
            var property = schema?.Find(name);
            if (owned.TryGetProperty($"f:{name}", out var ownedValue))
                hasRemoved |= Remove(value, ownedValue, property?.Node);
            else if (value is not JsonArray && property?.IsRequired != true && !IsDefault(value, property))
                hasRemoved |= fields.Remove(name);
        }

        return hasRemoved;
    }

    private static bool RemoveFromEntries(JsonArray entries, JsonElement owned, string key, SchemaNode.List list)
    {
        var hasRemoved = false;
        foreach (var child in owned.EnumerateObject().Where(child => child.Name is ['k', ':', ..]))
        {
            var id = JsonNode.Parse(child.Name[2..])![key];
            var entry = entries.FirstOrDefault(candidate => JsonNode.DeepEquals(candidate?[key], id));
            hasRemoved |= Remove(entry, child.Value, list.Items);
        }

        return hasRemoved;
    }

    private static bool IsDefault(JsonNode? value, SchemaProperty? property) =>
        property?.Default is { } defaultValue && JsonNode.DeepEquals(value, JsonNode.Parse(defaultValue.GetRawText()));
}
