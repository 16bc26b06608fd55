namespace GitOpsKafka.Core.Planning.Outlines;

/// <summary>A field that differs between two specs. A list counts as one field. Immutable.</summary>
/// <param name="Path">The path as a plan prints it, such as <c>spec.config[log.retention.hours]</c>.</param>
/// <param name="Keys">The names of the properties that lead from the spec to the field.</param>
internal sealed record EditedField(string Path, ImmutableArray<string> Keys)
{
    /// <summary>Returns the fields of the spec that contain the deltas, in the order of the deltas.</summary>
    public static IEnumerable<EditedField> Of(IEnumerable<FieldDelta> deltas, JsonNode? before, JsonNode? after) =>
        deltas
            .Where(delta => PathText.IsWithin(delta.Path, "spec"))
            .Select(delta => new EditedField("spec", []).Descend(delta.Path, before, after))
            .DistinctBy(edited => edited.Path, StringComparer.Ordinal);

    /// <summary>Returns a copy of the target spec in which this field is as in the source spec.</summary>
    public JsonNode? Copy(JsonNode? source, JsonNode? target) => Copy(source, target, 0);

    private JsonNode? Copy(JsonNode? source, JsonNode? target, int depth)
    {
        if (depth == Keys.Length)
            return source?.DeepClone();
        var key = Keys[depth];
        var copy = target?.DeepClone() as JsonObject ?? [];
        if (Copy(Child(source, key), Child(target, key), depth + 1) is { } value)
            copy[key] = value;
        else
            copy.Remove(key);
        // An empty object can enable a feature with its defaults.
        return copy.Count == 0 && source is null ? null : copy;
    }

    /// <summary>Compares the path with the existing keys, because a key can contain dots and brackets.</summary>
    private EditedField Descend(string path, JsonNode? before, JsonNode? after)
    {
        foreach (var key in KeysOf(before).Concat(KeysOf(after)))
        {
            string[] spellings = [$"{Path}.{key}", $"{Path}[{key}]"];
            if (Array.Find(spellings, spelling => PathText.IsWithin(path, spelling)) is { } inner)
                return new EditedField(inner, Keys.Add(key)).Descend(path, Child(before, key), Child(after, key));
        }

        return this;
    }

    private static IEnumerable<string> KeysOf(JsonNode? node) =>
        node is JsonObject map ? map.Select(entry => entry.Key) : [];

    private static JsonNode? Child(JsonNode? node, string key) => node is JsonObject map ? map[key] : null;
}
