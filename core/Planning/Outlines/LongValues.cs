using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Planning.Outlines;

/// <summary>
/// Reduces the long lists and texts of a spec to the part that differs. A plan prints only the start of a value, which
/// is usually the same before and after the edit. Pure.
/// </summary>
internal static class LongValues
{
    /// <summary>The number of characters that precede the first difference of a text.</summary>
    private const int ContextLength = 32;

    public static ImmutableArray<FieldDelta> Narrow(Change change) =>
        [.. change.Deltas.SelectMany(delta => FindParts(change.Key.Kind, delta).DefaultIfEmpty(delta))];

    /// <returns>An empty list if the delta should be printed as it is.</returns>
    private static List<FieldDelta> FindParts(string kind, FieldDelta delta)
    {
        if (!delta.Path.StartsWith("spec.", StringComparison.Ordinal))
            return [];
        // A part of a value may no longer be recognizable as a secret.
        var (path, before, after) = Redaction.Of(delta);
        var isLong = IsLong(before) || IsLong(after);
        if (isLong && SchemaAt(kind, path) is SchemaNode.List list)
            return CompareLists(path, list, before, after);
        if (TextOf(before) is not { } first || TextOf(after) is not { } second)
            return [];
        if (!first.Contains('\n') && !second.Contains('\n'))
            return isLong ? CompareTexts(path, first, second) : [];
        // Any other text with several lines can be a key or a file with credentials.
        return path == "spec.schema" ? CompareTexts(path, JoinLines(first), JoinLines(second)) : [];
    }

    private static bool IsLong(JsonElement? value) => value?.GetRawText().Length > PlanPrinter.MaxValueLength;

    private static string? TextOf(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    private static string JoinLines(string text) =>
        string.Join(' ', text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));

    private static List<FieldDelta> CompareTexts(string path, string before, string after)
    {
        if (before == after)
            return [];
        var start = before.AsSpan().CommonPrefixLength(after.AsSpan()) - ContextLength;
        if (start > 0 && char.IsLowSurrogate(before[start]))
            start--;
        return [new FieldDelta(path, Excerpt(before), Excerpt(after))];

        JsonElement Excerpt(string text) => JsonSerializer.SerializeToElement(start > 0 ? $"…{text[start..]}" : text);
    }

    /// <summary>Returns the entries that only one of the lists has, each with its index in that list.</summary>
    private static List<FieldDelta> CompareLists(
        string path,
        SchemaNode.List list,
        JsonElement? before,
        JsonElement? after
    )
    {
        if (before is { ValueKind: not JsonValueKind.Array } || after is { ValueKind: not JsonValueKind.Array })
            return [];
        var (first, second) = (EntriesOf(before, list), EntriesOf(after, list));
        var common = first.Intersect(second, StringComparer.Ordinal).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. Enumerable
                .Range(0, Math.Max(first.Count, second.Count))
                .Select(index => new FieldDelta($"{path}[{index}]", Unique(first, index), Unique(second, index)))
                .Where(entry => entry.Before is not null || entry.After is not null),
        ];

        JsonElement? Unique(List<string> entries, int position) =>
            position < entries.Count && !common.Contains(entries[position])
                ? Redaction.OfManifest(JsonElement.Parse(entries[position]))
                : null;
    }

    private static List<string> EntriesOf(JsonElement? value, SchemaNode.List list) =>
        value is { } entries
            ? [.. entries.EnumerateArray().Select(entry => Normalize(entry, list.Items)?.ToJsonString() ?? "null")]
            : [];

    /// <summary>The API server adds defaults and reorders fields, which must not make an entry look edited.</summary>
    private static JsonNode? Normalize(JsonElement value, SchemaNode schema)
    {
        if (value.ValueKind != JsonValueKind.Object || schema is not SchemaNode.Object declared)
            return JsonSerializer.SerializeToNode(value);
        var normalized = new JsonObject();
        foreach (var property in declared.Properties)
        {
            if (!value.TryGetProperty(property.Name, out var child))
                continue;
            if (property.Default is not { } defaultValue || !JsonElement.DeepEquals(defaultValue, child))
                normalized[property.Name] = Normalize(child, property.Node);
        }

        return normalized;
    }

    /// <returns>Null inside a value whose fields the CRD does not declare.</returns>
    private static SchemaNode? SchemaAt(string kind, string path)
    {
        var withoutKeys = string.Concat(path.Split('[', ']').Where((_, index) => index % 2 == 0));
        var schema = KindSchema.Of(ResourceKinds.Get(kind)).Spec;
        foreach (var name in withoutKeys.Split('.').Skip(1))
        {
            var parent = schema is SchemaNode.List list ? list.Items : schema;
            schema = (parent as SchemaNode.Object)?.Find(name)?.Node;
        }

        return schema;
    }
}
