using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>Generates values that a schema accepts. They need not satisfy the rules of a kind.</summary>
internal static class SchemaValues
{
    /// <summary>Each pattern of the CRDs must match one of these strings, and the pattern of a key two.</summary>
    private static readonly string[] Strings =
    [
        "a",
        "b",
        "1h",
        "2h",
        "10:00",
        "11:00",
        "/a",
        "/b",
        "4.2.1",
        "2026-01-01",
        "User:a",
        "us-east-1",
        "https://example.com/a",
        new('a', 64),
        new('a', 128),
    ];

    /// <summary>Returns a value with every field, and with two entries in each map and list.</summary>
    public static JsonNode Full(SchemaNode schema) => Of(schema, isFull: true, index: 0);

    /// <summary>Returns a value with only the required fields and entries.</summary>
    public static JsonNode Minimal(SchemaNode schema) => Of(schema, isFull: false, index: 0);

    /// <summary>Returns a minimal value with the field at the path, or without it if the value is null.</summary>
    /// <param name="path">Field names. The path continues in the first entry of a map or list.</param>
    /// <param name="hasSiblings">Whether the object that contains the field also has its other optional fields.</param>
    public static JsonNode With(SchemaNode schema, string[] path, JsonNode? value, bool hasSiblings)
    {
        if (schema is SchemaNode.List list)
        {
            var items = ItemsOf(list, CountOf(list.Count, 1), isFull: false);
            items[0] = With(list.Items, path, value, hasSiblings);
            return items;
        }

        if (schema is SchemaNode.Map map)
            return new JsonObject { [KeyOf(map, 0)] = With(map.Values, path, value, hasSiblings) };
        var fields = Of(schema, isFull: hasSiblings && path.Length == 1, index: 0).AsObject();
        if (path.Length > 1)
            fields[path[0]] = With(((SchemaNode.Object)schema).Find(path[0])!.Node, path[1..], value, hasSiblings);
        else if (value is null)
            fields.Remove(path[0]);
        else
            fields[path[0]] = value.DeepClone();
        return fields;
    }

    /// <param name="index">The position in the enclosing list, which makes the keys of its items distinct.</param>
    private static JsonNode Of(SchemaNode schema, bool isFull, int index) =>
        schema switch
        {
            SchemaNode.Object fields => new JsonObject(
                fields
                    .Properties.Where(field => isFull || field.IsRequired)
                    .Select(field => KeyValuePair.Create(field.Name, (JsonNode?)Of(field.Node, isFull, index)))
            ),
            SchemaNode.Map map => new JsonObject(
                Enumerable
                    .Range(0, CountOf(map.Count, isFull ? 2 : 0))
                    .Select(entry => KeyValuePair.Create(KeyOf(map, entry), (JsonNode?)Of(map.Values, isFull, entry)))
            ),
            SchemaNode.List list => ItemsOf(list, CountOf(list.Count, isFull ? 2 : 0), isFull),
            SchemaNode.FreeForm => isFull
                ? new JsonObject { ["name"] = Strings[index], ["b"] = "b" }
                : new JsonObject(),
            SchemaNode.Text { Allowed.IsEmpty: false } text => JsonValue.Create(
                text.Allowed[index % text.Allowed.Length]
            ),
            SchemaNode.Text text => JsonValue.Create(StringOf(text.Pattern, text.Length, index)),
            SchemaNode.Integer integer => JsonValue.Create(NumberOf(integer.Range, index)),
            SchemaNode.Number number => JsonValue.Create(NumberOf(number.Range, index)),
            SchemaNode.Boolean => JsonValue.Create(true),
            SchemaNode.Quantity or SchemaNode.Setting => JsonValue.Create("1"),
            SchemaNode.Time => JsonValue.Create("2026-01-01T00:00:00Z"),
            _ => throw new NotSupportedException($"Add a value for {schema.GetType().Name}."),
        };

    private static JsonArray ItemsOf(SchemaNode.List list, int count, bool isFull) =>
        [.. Enumerable.Range(0, count).Select(index => Of(list.Items, isFull, index))];

    private static int CountOf(Bounds bounds, int preferred) =>
        (int)Math.Clamp(preferred, bounds.Min ?? 0, bounds.Max ?? int.MaxValue);

    private static long NumberOf(Bounds range, int index) =>
        (long)Math.Min(Math.Ceiling(Math.Max(range.Min ?? 1, 1)) + index, range.Max ?? int.MaxValue);

    private static string KeyOf(SchemaNode.Map map, int index) => StringOf(map.Keys, Bounds.None, index);

    private static string StringOf(TextPattern? pattern, Bounds length, int index)
    {
        var valid = Strings
            .Where(text => CountOf(length, text.Length) == text.Length && (pattern is null || pattern.IsMatch(text)))
            .ToList();
        Assert.True(valid.Count > 0, $"Add a string that matches {pattern?.Expression} and has a length{length}.");
        return valid[index % valid.Count];
    }
}
