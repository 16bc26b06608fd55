namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Formats the steps of a path: <c>.replicas</c> for a field, <c>[log.dirs]</c> for a map key and <c>[name=kafka]</c>
/// for a list entry. Thread-safe.
/// </summary>
internal static class PathText
{
    public static string Field(FieldContext context, ReadOnlySpan<byte> name)
    {
        var text = Encoding.UTF8.GetString(name);
        return context.IsMap() || !text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_')
            ? $"[{text}]"
            : "." + text;
    }

    public static string Entry(JsonElement entry, ImmutableArray<MergeKey> keys) =>
        $"[{string.Join(',', keys.Select(key => $"{key.Name}={(key.ValueIn(entry) is { ValueKind: not JsonValueKind.Undefined } value ? value.ToString() : key.Default)}"))}]";

    /// <summary>Formats a member of a set, which is identified by its value.</summary>
    public static string Member(JsonElement value) => $"[{value}]";

    public static string Complete(string steps) => steps.TrimStart('.');

    /// <summary>Returns whether the path equals the outer path or is inside it.</summary>
    public static bool IsWithin(string path, string outer) =>
        path.StartsWith(outer, StringComparison.Ordinal)
        && (path.Length == outer.Length || path[outer.Length] is '.' or '[');
}
