using System.Buffers;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Changes values in the text of a YAML or JSON file, and keeps its comments, order, quoting and line endings. Each
/// edit is verified by parsing the result, so an unusual layout fails instead of changing something else. Pure.
/// </summary>
public static class YamlEditor
{
    /// <summary>Aliases can expand a small document to any size.</summary>
    private const int MaxNodes = 200_000;

    /// <summary>The characters that can end a plain scalar inside a flow collection.</summary>
    private static readonly SearchValues<char> FlowIndicators = SearchValues.Create(",[]{}:?");

    /// <summary>
    /// Returns the documents of a file with every scalar as text, or null if the file is not valid YAML.
    /// </summary>
    public static List<JsonNode?>? Read(string text) =>
        Load(text) is { } roots
        && roots.TrueForAll(root => NodesOf(root, depth: 0).ElementAtOrDefault(MaxNodes) is null)
            ? roots.ConvertAll(root => ToJson(root, depth: 0))
            : null;

    /// <summary>Merges a patch into a document: it replaces scalars, adds missing keys and appends to lists.</summary>
    /// <param name="document">The index in the result of <see cref="Read"/>.</param>
    /// <returns>Null if the text cannot be changed safely, such as a value that an alias shares.</returns>
    public static string? Merge(string text, int document, JsonObject patch)
    {
        if (Read(text) is not { } expected || document >= expected.Count)
            return null;

        expected[document] = Merge(expected[document], patch);
        string? result = text;
        foreach (var (path, value) in LeavesOf(patch, []))
            result =
                result is not null && Load(result) is { } roots ? Apply(result, roots[document], path, value) : null;

        var actual = result is null ? null : Read(result);
        return
            actual?.Count == expected.Count
            && actual.Zip(expected).All(pair => JsonNode.DeepEquals(pair.First, pair.Second))
            ? result
            : null;
    }

    /// <summary>Returns the scalars of a patch, and each item of a list as a list of its own.</summary>
    private static IEnumerable<(string[] Path, JsonNode Value)> LeavesOf(JsonNode? node, string[] path) =>
        node switch
        {
            JsonObject map => map.SelectMany(entry => LeavesOf(entry.Value, [.. path, entry.Key])),
            JsonArray list => list.Select(item => (path, (JsonNode)new JsonArray(item!.DeepClone()))),
            _ => [(path, node!)],
        };

    private static string? Apply(string text, YamlNode node, string[] path, JsonNode value)
    {
        if (path.Length == 0)
        {
            return (node, value) switch
            {
                (YamlScalarNode scalar, JsonValue) when scalar.Value == value.ToString() => text,
                (YamlScalarNode { Style: ScalarStyle.Literal or ScalarStyle.Folded }, _) => null,
                (YamlScalarNode scalar, JsonValue) => Replace(text, scalar, value),
                (YamlSequenceNode { Style: SequenceStyle.Flow } list, JsonArray items) => InsertInFlow(
                    text,
                    list,
                    ToFlow(text, items[0])
                ),
                (YamlSequenceNode list, JsonArray) => InsertLines(
                    text,
                    EndOf(text, list),
                    ColumnOfDash(text, list),
                    value
                ),
                _ => null,
            };
        }

        if (node is not YamlMappingNode map)
            return null;

        var (key, child) = map.Children.FirstOrDefault(entry =>
            entry.Key is YamlScalarNode name && name.Value == path[0]
        );
        if (child is not null && !IsEmpty(child))
            return Apply(text, child, path[1..], value);

        var rest = path[1..].Reverse().Aggregate(value.DeepClone(), (inner, name) => new JsonObject { [name] = inner });
        // A new list or map would hide the one that a merge key provides.
        if (rest is not JsonValue && map.Children.ContainsKey("<<"))
            return null;

        var isFlow = map.Style == MappingStyle.Flow;
        if (key is not null)
        {
            if (isFlow)
                return null;
            return rest is JsonValue
                ? text.Insert(text.IndexOf(':', (int)key.End.Index) + 1, $" {ToPlain(rest)}")
                : InsertLines(text, (int)key.End.Index, (int)key.Start.Column + 1, rest);
        }

        return isFlow
            ? InsertInFlow(text, map, ToFlow(text, path[0], rest))
            : InsertLines(
                text,
                EndOf(text, map),
                (int)map.Children.First().Key.Start.Column - 1,
                new JsonObject { [path[0]] = rest }
            );
    }

    private static string Replace(string text, YamlScalarNode scalar, JsonNode value)
    {
        var replacement = scalar.Style switch
        {
            ScalarStyle.DoubleQuoted => ToInline(value.ToString()),
            ScalarStyle.SingleQuoted => $"'{value.ToString().Replace("'", "''", StringComparison.Ordinal)}'",

            // A comma would end the value inside a flow collection, and a JSON file has no plain strings.
            _ => value.ToString().Contains(',', StringComparison.Ordinal) || IsJson(text)
                ? ToInline(value)
                : ToPlain(value),
        };
        return text[..(int)scalar.Start.Index] + replacement + text[(int)scalar.End.Index..];
    }

    /// <summary>Inserts a block after the line that contains a position, so that a comment stays on its line.</summary>
    private static string InsertLines(string text, int position, int indent, JsonNode value)
    {
        var newline = NewlineOf(text);
        var lines = YamlText.Write(JsonSerializer.SerializeToElement(value)).TrimEnd('\n').Split('\n');
        var end = text.IndexOfAny(['\r', '\n'], position);
        return text.Insert(
            end < 0 ? text.Length : end,
            string.Concat(lines.Select(line => newline + new string(' ', indent) + line))
        );
    }

    /// <summary>Appends to a flow collection. If its last entry has a line to itself, so does the new one.</summary>
    private static string InsertInFlow(string text, YamlNode collection, string item)
    {
        var map = collection as YamlMappingNode;
        var last = map is null ? ((YamlSequenceNode)collection).LastOrDefault() : map.Children.LastOrDefault().Value;
        if (last is null)
            return text.Insert(text.IndexOfAny(['[', '{'], (int)collection.Start.Index) + 1, item);

        var start = (int)(map?.Children.Last().Key ?? last).Start.Index;
        var end = EndOf(text, last);
        var indent = text[(text.LastIndexOf('\n', start) + 1)..start];
        var lineEnd = text.IndexOfAny(['\r', '\n'], end);
        var rest = lineEnd < 0 ? null : text[end..lineEnd].Split('#')[0].Trim();
        if (!string.IsNullOrWhiteSpace(indent) || rest is not ("" or ","))
            return text.Insert(end, $", {item}");

        var extended = text.Insert(lineEnd, NewlineOf(text) + indent + item + rest);
        return rest.Length == 0 ? extended.Insert(end, ",") : extended;
    }

    private static string NewlineOf(string text) => text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";

    /// <summary>
    /// Returns the position after the last character of a node. The parser records it only for scalars.
    /// </summary>
    private static int EndOf(string text, YamlNode node)
    {
        var (isFlow, last) = node switch
        {
            YamlMappingNode map => (map.Style == MappingStyle.Flow, map.Children.LastOrDefault().Value),
            YamlSequenceNode list => (list.Style == SequenceStyle.Flow, list.Children.LastOrDefault()),
            _ => (false, null),
        };
        if (!isFlow)
            return last is null ? text.AsSpan(0, (int)node.End.Index).TrimEnd().Length : EndOf(text, last);

        var closing = text.IndexOfAny([']', '}'], last is null ? (int)node.Start.Index : EndOf(text, last));
        return closing < 0 ? text.Length : closing + 1;
    }

    private static int ColumnOfDash(string text, YamlSequenceNode list)
    {
        var dash = text.LastIndexOf('-', Math.Max(0, (int)list.Children[0].Start.Index - 1));
        return dash - text.LastIndexOf('\n', Math.Max(0, dash)) - 1;
    }

    private static bool IsEmpty(YamlNode node) =>
        node is YamlScalarNode { Value: "" or null, Style: ScalarStyle.Plain };

    private static string ToPlain(JsonNode value) =>
        value.GetValueKind() == JsonValueKind.String
            ? YamlQuoting.FormatInline(value.ToString())
            : value.ToJsonString();

    /// <summary>Formats a value for a flow collection in the given file.</summary>
    private static string ToFlow(string text, JsonNode? value) =>
        value switch
        {
            _ when IsJson(text) => ToInline(value),
            JsonObject map => $"{{{string.Join(", ", map.Select(entry => ToFlow(text, entry.Key, entry.Value)))}}}",
            JsonArray list => $"[{string.Join(", ", list.Select(item => ToFlow(text, item)))}]",
            _ => value!.ToString().AsSpan().ContainsAny(FlowIndicators) ? ToInline(value) : ToPlain(value),
        };

    private static string ToFlow(string text, string key, JsonNode? value) =>
        $"{ToFlow(text, key)}: {ToFlow(text, value)}";

    private static bool IsJson(string text) => text.AsSpan().TrimStart().StartsWith('{');

    /// <summary>JSON is valid both in a JSON file and in a flow collection of YAML.</summary>
    private static string ToInline(JsonNode? value) => value!.ToJsonString(ResourceJson.RelaxedEscaping);

    private static JsonNode? Merge(JsonNode? target, JsonNode? patch)
    {
        switch (patch)
        {
            case JsonObject map:
                var merged = target as JsonObject ?? [];
                foreach (var (key, value) in map.Where(entry => LeavesOf(entry.Value, []).Any()))
                    merged[key] = Merge(merged[key]?.DeepClone(), value);
                return merged;
            case JsonArray list:
                var existing = (target as JsonArray ?? []).Select(item => item?.DeepClone());
                return new JsonArray([.. existing, .. list.Select(item => Merge(null, item))]);
            default:
                return patch?.ToString();
        }
    }

    private static List<YamlNode>? Load(string text)
    {
        try
        {
            var stream = new YamlStream();
            stream.Load(new StringReader(text));
            return [.. stream.Documents.Select(document => document.RootNode)];
        }
        catch (Exception invalid) when (invalid is YamlException or InvalidOperationException)
        {
            // The file may be a Helm template, or belong to another tool.
            return null;
        }
    }

    private static IEnumerable<YamlNode> NodesOf(YamlNode node, int depth)
    {
        IEnumerable<YamlNode> children = (node as YamlMappingNode)?.Children.Values
            ?? (IEnumerable<YamlNode>?)(node as YamlSequenceNode)?.Children
            ?? [];
        return depth > ManifestLimits.Default.MaxDepth
            ? [node]
            : children.SelectMany(child => NodesOf(child, depth + 1)).Prepend(node);
    }

    /// <summary>The limit ends an alias that contains itself.</summary>
    private static JsonNode? ToJson(YamlNode node, int depth) =>
        node switch
        {
            _ when depth > ManifestLimits.Default.MaxDepth => null,
            YamlMappingNode map => new JsonObject(
                map.Children.DistinctBy(entry => entry.Key.ToString())
                    .Select(entry => KeyValuePair.Create(entry.Key.ToString(), ToJson(entry.Value, depth + 1)))
            ),
            YamlSequenceNode list => new JsonArray([.. list.Children.Select(item => ToJson(item, depth + 1))]),
            _ => (node as YamlScalarNode)?.Value,
        };
}
