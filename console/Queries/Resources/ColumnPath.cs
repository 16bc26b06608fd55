using System.Text.RegularExpressions;

namespace GitOpsKafka.Queries.Resources;

/// <summary>
/// Evaluates the subset of JSONPath that printer columns use, such as <c>.spec.version</c> and
/// <c>.status.conditions[?(@.type=="Ready")].status</c>. Pure. Source:
/// https://kubernetes.io/docs/reference/kubectl/jsonpath/.
/// </summary>
public static partial class ColumnPath
{
    /// <summary>Returns the value at the path as text, or an empty string if there is none.</summary>
    public static string Read(JsonElement json, string path)
    {
        foreach (Match step in Step().Matches(path))
        {
            json = step.Groups["name"].Success
                ? json.At(step.Groups["name"].Value) ?? default
                : Entry(json, step.Groups["key"].Value, step.Groups["value"].Value);
            if (json.ValueKind == JsonValueKind.Undefined)
                return "";
        }

        return json.ToString();
    }

    private static JsonElement Entry(JsonElement json, string key, string value) =>
        json.ValueKind == JsonValueKind.Array
            ? json.EnumerateArray().FirstOrDefault(entry => entry.Text(key) == value)
            : default;

    [GeneratedRegex("""\.(?<name>[A-Za-z0-9_-]+)|\[\?\(@\.(?<key>[A-Za-z0-9_-]+)=="(?<value>[^"]*)"\)\]""")]
    private static partial Regex Step();
}
