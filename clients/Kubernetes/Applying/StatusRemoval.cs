using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Clients.Kubernetes.Applying;

/// <summary>
/// The status that a server-side apply is meant to produce: the desired fields, and the fields of the other writers of
/// the status. Not thread-safe.
/// </summary>
/// <remarks>
/// A client that created or restored the resource can own fields of the status. A manager that owns more than the
/// status therefore does not count as a writer of the status.
/// </remarks>
internal sealed class StatusRemoval
{
    private const string StatusField = "status";

    /// <summary>The main writer also removes the fields that no writer owns. Others remove only theirs.</summary>
    private readonly bool _isMainWriter;

    /// <param name="live">The resource with all of its managed fields.</param>
    public StatusRemoval(KubeObject live, KubeObject desired, string manager)
    {
        _isMainWriter = manager == MetadataKeys.StatusManager;
        var current = live.ToNode();
        var owners = new Owners([], [], []);
        foreach (var entry in current["metadata"]!["managedFields"]?.AsArray() ?? [])
        {
            var fields = entry!["fieldsV1"];
            if ((string?)entry["manager"] == manager)
                owners.Own.Add(fields);
            else if (fields is JsonObject { Count: 1 })
                ((string?)entry["operation"] == "Update" ? owners.Updaters : owners.Appliers).Add(fields);
        }

        Status = desired.ToNode()[StatusField]?.DeepClone().AsObject() ?? [];
        var schema = KindSchema.Of(ResourceKinds.Get(live.Key.Type.Kind)).Status;
        AddRemainders(Status, current[StatusField], owners.Of(StatusField), schema);
    }

    public JsonObject Status { get; }

    /// <summary>Whether the live status has a field or an item that <see cref="Status"/> lacks.</summary>
    public bool RemovesFields { get; private set; }

    /// <summary>
    /// Returns whether a manager owns a part of the status through an update. An apply would not remove that part.
    /// </summary>
    public static bool HasUpdater(KubeObject live) =>
        live.At("metadata", "managedFields")
            .Items()
            .Any(entry => entry.Text("operation") == "Update" && entry.At("fieldsV1", "f:status") is not null);

    /// <summary>Adds the parts of a live value that remain to its desired value.</summary>
    private void AddRemainders(JsonNode desired, JsonNode? live, Owners owners, SchemaNode? schema)
    {
        if ((desired, live) is (JsonObject fields, JsonObject liveFields))
            AddFields(fields, liveFields, owners, schema);
        else if ((desired, live) is (JsonArray items, JsonArray liveItems))
            AddItems(items, liveItems, owners, schema);
    }

    private void AddFields(JsonObject desired, JsonObject live, Owners owners, SchemaNode? schema)
    {
        foreach (var (name, value) in live)
        {
            var property = (schema as SchemaNode.Object)?.Find(name);
            var valueSchema = property?.Node ?? (schema as SchemaNode.Map)?.Values;
            if (desired[name] is { } same)
                AddRemainders(same, value, owners.Of(name), valueSchema);
            else if (!IsDefault(value, property) && RemainderOf(value, owners.Of(name), valueSchema) is { } remainder)
                desired[name] = remainder;
        }
    }

    private void AddItems(JsonArray desired, JsonArray live, Owners owners, SchemaNode? schema)
    {
        if (schema is not SchemaNode.List { Key: { } key } list)
        {
            RemovesFields |= live.Count > desired.Count;
            return;
        }

        foreach (var liveItem in live)
        {
            var itemOwners = owners.OfItem(key, liveItem![key]);
            if (desired.FirstOrDefault(item => JsonNode.DeepEquals(item![key], liveItem[key])) is { } same)
                AddRemainders(same, liveItem, itemOwners, list.Items);
            else if (IsReleased(itemOwners))
                RemovesFields = true;
            else
                desired.Add(liveItem.DeepClone());
        }
    }

    /// <summary>Returns what remains of a live value that is not desired, or null if nothing remains.</summary>
    private JsonNode? RemainderOf(JsonNode? live, Owners owners, SchemaNode? schema)
    {
        JsonNode? parts = live switch
        {
            JsonObject => new JsonObject(),
            JsonArray when schema is SchemaNode.List { Key: not null } => new JsonArray(),
            _ => null,
        };
        if (parts is not null)
            AddRemainders(parts, live, owners, schema);
        if (parts is JsonObject { Count: > 0 } or JsonArray { Count: > 0 } || !IsReleased(owners))
            return parts ?? live?.DeepClone();
        RemovesFields = true;
        return null;
    }

    /// <summary>An updater cannot keep a field that this manager has written and now omits.</summary>
    private bool IsReleased(Owners owners) =>
        owners.Appliers.Count == 0 && (owners.Own.Count > 0 || (_isMainWriter && owners.Updaters.Count == 0));

    /// <summary>The API server sets a default again, so its omission is not a removal.</summary>
    private static bool IsDefault(JsonNode? value, SchemaProperty? property) =>
        property?.Default is { } byDefault && JsonNode.DeepEquals(value, JsonNode.Parse(byDefault.GetRawText()));

    /// <summary>The field sets that this manager and the other writers of the status have for one field.</summary>
    private sealed record Owners(List<JsonNode?> Own, List<JsonNode?> Appliers, List<JsonNode?> Updaters)
    {
        public Owners Of(string name) => Narrow(sets => FieldSets.Descend(sets, name));

        public Owners OfItem(string key, JsonNode? value) => Narrow(sets => FieldSets.Select(sets, key, value));

        private Owners Narrow(Func<List<JsonNode?>, List<JsonNode?>> step) =>
            new(step(Own), step(Appliers), step(Updaters));
    }
}
