using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Converts JSON to YAML in block style. Keys keep their order, ambiguous strings are quoted, and the same JSON always
/// produces the same text. <see cref="ManifestParser"/> and kubectl read the result back as the same JSON, provided
/// that keys have at most about 200 characters (YAML limits the length of a key on one line). Thread-safe.
/// </summary>
public static partial class YamlText
{
    /// <summary>Returns the YAML text, which ends with a line feed.</summary>
    public static string Write(JsonElement json)
    {
        var text = new StringBuilder();
        if (IsNested(json))
            WriteNested(text, json, 0, isInline: false);
        else
            text.Append(FormatLeaf(json, 0)).Append('\n');
        return text.ToString();
    }

    /// <summary>Returns the documents as YAML, separated by <c>---</c>.</summary>
    public static string WriteAll(IEnumerable<JsonElement> documents) => string.Join("---\n", documents.Select(Write));

    /// <summary>
    /// Makes JSON text valid YAML. It replaces the surrogate pairs with which JSON escapes characters such as emoji,
    /// because they are the one part of JSON that Go's YAML parser rejects.
    /// </summary>
    public static string FromJson(string json) =>
        SurrogatePair().Replace(json, match => match.Value == @"\\" ? match.Value : Regex.Unescape(match.Value));

    private static bool IsNested(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().Any(),
            JsonValueKind.Array => json.GetArrayLength() > 0,
            _ => false,
        };

    /// <param name="isInline">
    /// Whether the first line continues a line that is already indented (after <c>- </c>).
    /// </param>
    private static void WriteNested(StringBuilder text, JsonElement json, int indent, bool isInline)
    {
        var isFirst = isInline;
        if (json.ValueKind == JsonValueKind.Object)
        {
            foreach (var property in json.EnumerateObject())
            {
                WriteEntry(text.Append(' ', isFirst ? 0 : indent), property, indent);
                isFirst = false;
            }
        }
        else
        {
            foreach (var item in json.EnumerateArray())
            {
                WriteItem(text.Append(' ', isFirst ? 0 : indent).Append("- "), item, indent);
                isFirst = false;
            }
        }
    }

    private static void WriteEntry(StringBuilder text, JsonProperty property, int indent)
    {
        text.Append(YamlQuoting.FormatInline(property.Name)).Append(':');
        if (!IsNested(property.Value))
        {
            text.Append(' ').Append(FormatLeaf(property.Value, indent)).Append('\n');
            return;
        }

        // Lists are not indented below their key, which matches the output of kubectl.
        text.Append('\n');
        WriteNested(
            text,
            property.Value,
            property.Value.ValueKind == JsonValueKind.Array ? indent : indent + 2,
            isInline: false
        );
    }

    private static void WriteItem(StringBuilder text, JsonElement item, int indent)
    {
        if (IsNested(item))
            WriteNested(text, item, indent + 2, isInline: true);
        else
            text.Append(FormatLeaf(item, indent)).Append('\n');
    }

    private static string FormatLeaf(JsonElement json, int indent) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => "{}",
            JsonValueKind.Array => "[]",
            JsonValueKind.String => YamlQuoting.Format(json.GetString()!, indent + 2),
            _ => json.GetRawText(),
        };

    /// <summary>Also matches an escaped backslash, so that the text after it is not read as an escape.</summary>
    [GeneratedRegex(@"\\\\|\\u[Dd][89ABab][0-9A-Fa-f]{2}\\u[Dd][C-Fc-f][0-9A-Fa-f]{2}")]
    private static partial Regex SurrogatePair();
}
