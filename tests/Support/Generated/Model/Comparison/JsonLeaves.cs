using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model.Comparison;

/// <summary>
/// Lists the scalar values of a JSON document by path. A list item is named by its key if it has one, as in
/// <c>status.conditions[Ready].reason</c>, and otherwise by its index. An empty map or list is a value too.
/// </summary>
internal static partial class JsonLeaves
{
    public static Dictionary<string, string> Of(JsonElement json)
    {
        var leaves = new Dictionary<string, string>(StringComparer.Ordinal);
        Add(leaves, "", json);
        return leaves;
    }

    /// <summary>Returns a path such as <c>spec.listeners[].port</c>.</summary>
    public static string WithoutKeys(string path) => ListKey().Replace(path, "[]");

    private static void Add(Dictionary<string, string> leaves, string path, JsonElement value)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object when value.GetPropertyCount() == 0:
                leaves[path] = "{}";
                break;
            case JsonValueKind.Object:
                foreach (var property in value.EnumerateObject())
                {
                    // The field owners are larger than the object, and no comparison uses them.
                    if (!property.NameEquals("managedFields"))
                        Add(leaves, path.Length == 0 ? property.Name : $"{path}.{property.Name}", property.Value);
                }

                break;
            case JsonValueKind.Array when value.GetArrayLength() == 0:
                leaves[path] = "[]";
                break;
            case JsonValueKind.Array:
                AddItems(leaves, path, [.. value.EnumerateArray()]);
                break;
            case JsonValueKind.String:
                leaves[path] = value.GetString()!;
                break;
            case JsonValueKind.Null or JsonValueKind.Undefined:
                break;
            default:
                leaves[path] = value.GetRawText();
                break;
        }
    }

    private static void AddItems(Dictionary<string, string> leaves, string path, List<JsonElement> items)
    {
        var field = path.EndsWith("conditions", StringComparison.Ordinal) ? "type" : "name";
        var keys = items.ConvertAll(item =>
            path == "acls" && item.ValueKind == JsonValueKind.String ? item.GetString() : item.TextAt(field)
        );
        var hasKeys = !keys.Contains(null) && keys.Distinct().Count() == keys.Count;
        foreach (var (index, item) in items.Index())
            Add(leaves, hasKeys ? $"{path}[{keys[index]}]" : $"{path}[{index}]", item);
    }

    [GeneratedRegex(@"\[[^\]]*\]")]
    private static partial Regex ListKey();
}
