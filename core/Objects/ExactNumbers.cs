using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Objects;

/// <summary>
/// Carries the numbers that the canonical JSON of an event would rewrite, such as a time in nanoseconds. In connector
/// offsets, each becomes an object with its text, because a connector distinguishes a number from a string. Pure.
/// </summary>
public static class ExactNumbers
{
    private const string Key = "$number";

    /// <summary>Returns the JSON with the numbers that were wrapped, as the manifest has them.</summary>
    public static JsonElement Unwrap(JsonElement json) =>
        JsonSerializer.SerializeToElement(
            Map(json, value =>
                value.ValueKind == JsonValueKind.Object && value.Text(Key) is { } text && IsNumber(text)
                    ? JsonNode.Parse(text)
                    : null
            )
        );

    internal static JsonNode? Wrap(JsonElement json) =>
        Map(json, value => WouldBeRewritten(value) ? new JsonObject { [Key] = value.GetRawText() } : null);

    /// <summary>Returns the JSON with each such number as a string; null if the JSON is null.</summary>
    internal static JsonNode? Quote(JsonElement json) =>
        Map(json, value => WouldBeRewritten(value) ? JsonValue.Create(value.GetRawText()) : null);

    private static bool WouldBeRewritten(JsonElement value) =>
        value.ValueKind == JsonValueKind.Number && !CanonicalJson.IsCanonicalNumber(value);

    private static bool IsNumber(string text) =>
        Regex.IsMatch(
            text,
            @"^-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?\z",
            RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
        );

    /// <param name="replace">Returns null for a value that stays.</param>
    private static JsonNode? Map(JsonElement json, Func<JsonElement, JsonNode?> replace) =>
        replace(json)
        ?? json.ValueKind switch
        {
            JsonValueKind.Object => new JsonObject(
                json.EnumerateObject().Select(field => KeyValuePair.Create(field.Name, Map(field.Value, replace)))
            ),
            JsonValueKind.Array => new JsonArray([.. json.EnumerateArray().Select(item => Map(item, replace))]),
            _ => (JsonNode?)JsonValue.Create(json),
        };
}
