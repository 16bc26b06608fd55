using System.Diagnostics;

namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>Describes the expected and the actual value in the message of a schema violation.</summary>
internal static class SchemaMessages
{
    /// <summary>The remedy for a Kafka setting that is written as a list.</summary>
    public const string ListRemedy = "; write a list as one comma-separated string, such as \"compact,delete\"";

    /// <summary>Values are truncated to this length, because they may be misplaced secrets or megabytes long.</summary>
    private const int MaxShownLength = 64;

    /// <summary>Describes the values that a node accepts, such as <c>an integer from 1 to 10000</c>.</summary>
    public static string Expected(SchemaNode node) =>
        node switch
        {
            SchemaNode.Object or SchemaNode.Map or SchemaNode.FreeForm => "an object",
            SchemaNode.List => "a list",
            SchemaNode.Text { Allowed.IsEmpty: false } text => OneOf(text.Allowed),
            SchemaNode.Text => "a string",
            SchemaNode.Integer integer => $"an integer{integer.Range}",
            SchemaNode.Number number => $"a number{number.Range}",
            SchemaNode.Boolean => "true or false",
            SchemaNode.Quantity => "a quantity such as 500m or 100Gi",
            SchemaNode.Setting => "a string, number or boolean",
            SchemaNode.Time => "a time such as 2026-01-31T12:00:00Z",
            SchemaNode.Any => "a value",
            _ => throw new UnreachableException(),
        };

    /// <summary>Formats a value as the API server does: strings are quoted and numbers are not.</summary>
    public static string Found(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => "an object",
            JsonValueKind.Array => "a list",
            JsonValueKind.String => Quote(value.GetString()!),
            JsonValueKind.True => "true",
            JsonValueKind.False => "false",
            JsonValueKind.Null => "null",
            _ => Truncate(value.GetRawText()),
        };

    public static string Quote(string text) =>
        JsonSerializer.Serialize(Truncate(RedactUrl(text)), ResourceJson.RelaxedEscaping);

    /// <summary>Returns <c>one of Retain, Delete</c>, or the value itself if there is only one.</summary>
    public static string OneOf(ImmutableArray<string> values) =>
        values.Length == 1 ? values[0] : $"one of {string.Join(", ", values)}";

    /// <summary>
    /// Redacts the credentials and the query of a URL, which may be secrets. The credentials end at the last '@',
    /// because a password may contain an unencoded '@'.
    /// </summary>
    private static string RedactUrl(string text)
    {
        var host = text.IndexOf("://", StringComparison.Ordinal) + 3;
        if (host < 3)
            return HasScpPassword(text) ? string.Concat("<redacted>", text.AsSpan(text.LastIndexOf('@'))) : text;
        var redacted =
            text.LastIndexOf('@') is var at && at >= host
                ? string.Concat(text.AsSpan(0, host), "<redacted>", text.AsSpan(at))
                : text;
        return redacted.IndexOf('?', host) is >= 0 and var query
            ? string.Concat(redacted.AsSpan(0, query), "?<redacted>")
            : redacted;
    }

    /// <summary>
    /// Recognizes <c>user:password@host:path</c>, but not an image such as <c>kafka:4@sha256:…</c> or a principal such
    /// as <c>User:ada@example.com</c>.
    /// </summary>
    private static bool HasScpPassword(string text)
    {
        var at = text.LastIndexOf('@');
        var colon = text.IndexOf(':', StringComparison.Ordinal);
        if (colon <= 0 || colon > at || text.AsSpan(0, colon).ContainsAny('/', ' '))
            return false;
        var server = text.AsSpan(at + 1);
        return server.ContainsAny(':', '/') && !server.StartsWith("sha256:", StringComparison.Ordinal);
    }

    private static string Truncate(string text) => Print.Truncate(text, MaxShownLength);
}
