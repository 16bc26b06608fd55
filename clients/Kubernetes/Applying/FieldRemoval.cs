using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Clients.Kubernetes.Applying;

/// <summary>
/// The merge patch that has the intended effect of a server-side apply on the spec, the labels and the annotations of a
/// resource. It removes the fields that are no longer desired and that no other manager owns. It replaces each list as
/// a whole, so it repeats what other managers own in a keyed list. Not thread-safe.
/// </summary>
internal sealed class FieldRemoval
{
    private const string Spec = "spec";

    private static readonly string[][] Roots =
    [
        [Spec],
        ["metadata", "labels"],
        ["metadata", "annotations"],
    ];

    public FieldRemoval(KubeObject live, KubeObject desired, string manager)
    {
        var current = live.ToNode();
        var target = desired.ToNode();
        var entries = current["metadata"]!["managedFields"]?.DeepClone().AsArray() ?? [];
        var fieldSets = entries.ToLookup(entry => (string?)entry!["manager"] == manager, entry => entry!["fieldsV1"]);
        IsNeeded = entries.Any(entry => IsPatchBy(entry!, manager));

        // The managed fields are replaced as a whole, so the patch needs a precondition.
        var metadata = new JsonObject
        {
            ["uid"] = (string?)target["metadata"]!["uid"] ?? live.Uid,
            ["resourceVersion"] = (string?)target["metadata"]!["resourceVersion"] ?? live.ResourceVersion,
            ["managedFields"] = entries,
        };
        Patch = new JsonObject { ["metadata"] = metadata };
        var schema = KindSchema.Of(ResourceKinds.Get(live.Key.Type.Kind)).Spec;
        foreach (var path in Roots)
        {
            var isSpec = path is [Spec];
            var patch = Find(target, path)?.DeepClone().AsObject();
            // An apply of metadata alone says nothing about the spec.
            if (patch is null && isSpec)
                continue;
            patch ??= [];
            var owners = new Owners([.. fieldSets[true]], [.. fieldSets[false]]).Of(path);
            AddRemovals(patch, Find(current, path), owners, isSpec ? schema : null, isSpec);
            (isSpec ? Patch : metadata)[path[^1]] = patch;
        }
    }

    public JsonObject Patch { get; }

    /// <summary>
    /// Whether an apply alone would not have this effect. That is so if an object or a list of the spec is emptied, or
    /// if the manager still owns fields through an earlier patch.
    /// </summary>
    public bool IsNeeded { get; private set; }

    /// <summary>Returns whether an entry of the managed fields records a patch of the manager.</summary>
    public static bool IsPatchBy(JsonNode entry, string manager) =>
        (string?)entry["manager"] == manager && (string?)entry["operation"] == "Update";

    /// <param name="patch">The desired fields of the object. Each removed field is added with the value null.</param>
    /// <param name="schema">The schema of the object, or null if it has no fixed fields.</param>
    private void AddRemovals(JsonObject patch, JsonNode? live, Owners owners, SchemaNode? schema, bool isSpec)
    {
        var isEmptied = isSpec && patch.All(field => field.Value is JsonObject { Count: 0 });
        foreach (var (name, value) in live as JsonObject ?? [])
        {
            var property = (schema as SchemaNode.Object)?.Find(name);
            var fieldOwners = owners.Of([name]);
            var isOurs = fieldOwners.Own.Count > 0;
            if (patch[name] is null && isOurs && fieldOwners.Others.Count == 0)
            {
                patch[name] = null;
                // A default may restore the field with the same value, and the server would then keep its owner.
                owners.Release(name);
                IsNeeded |= isEmptied;
            }
            else if (value is JsonObject && (isOurs || patch[name] is not null))
            {
                if ((patch[name] ??= new JsonObject()) is JsonObject nested)
                    AddRemovals(nested, value, fieldOwners, property?.Node, isSpec);
            }

            IsNeeded |= value is JsonArray { Count: > 0 } && patch[name] is JsonArray { Count: 0 };
            if (patch[name] is JsonArray list)
                AddForeign(list, value, fieldOwners, property?.Node);
        }
    }

    /// <summary>Adds the items and fields of a live value that other managers own to its desired value.</summary>
    private static void AddForeign(JsonNode desired, JsonNode? live, Owners owners, SchemaNode? schema)
    {
        if ((desired, live, schema) is (JsonArray items, JsonArray liveItems, SchemaNode.List { Key: { } key } list))
        {
            foreach (var liveItem in liveItems)
            {
                var itemOwners = owners.OfItem(key, liveItem![key]);
                if (items.FirstOrDefault(item => JsonNode.DeepEquals(item![key], liveItem[key])) is { } same)
                    AddForeign(same, liveItem, itemOwners, list.Items);
                else if (itemOwners.Others.Count > 0)
                    items.Add(liveItem.DeepClone());
            }
        }
        else if ((desired, live) is (JsonObject fields, JsonObject liveFields))
        {
            foreach (var (name, value) in liveFields)
            {
                var fieldOwners = owners.Of([name]);
                if (fields[name] is { } same)
                    AddForeign(same, value, fieldOwners, (schema as SchemaNode.Object)?.Find(name)?.Node);
                else if (fieldOwners.Others.Count > 0)
                    fields[name] = value?.DeepClone();
            }
        }
    }

    private static JsonNode? Find(JsonNode? root, IEnumerable<string> path) =>
        path.Aggregate(root, (node, name) => (node as JsonObject)?[name]);

    /// <summary>The field sets that the manager and all other managers have for one field.</summary>
    private sealed record Owners(List<JsonNode?> Own, List<JsonNode?> Others)
    {
        public Owners Of(string[] path) => new(FieldSets.Descend(Own, path), FieldSets.Descend(Others, path));

        public Owners OfItem(string key, JsonNode? value) =>
            new(FieldSets.Select(Own, key, value), FieldSets.Select(Others, key, value));

        public void Release(string name) => Own.ForEach(fields => fields!.AsObject().Remove($"f:{name}"));
    }
}
