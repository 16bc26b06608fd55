using System.Text.RegularExpressions;

namespace GitOpsKafka.Webhook.Auditing;

/// <summary>
/// Renders the webhook through which the API server sends its reviews to the audit log. An API server presents no
/// credential to a webhook, so the path of this webhook contains a token. Pure. See decision 0090.
/// </summary>
internal static partial class AuditWebhookEntry
{
    public const string Name = "audit.gitopskafka.io";
    public const string ValidatingName = "validate.gitopskafka.io";
    public const string PathPrefix = "/audit/";
    public const int TokenLength = 64;

    /// <summary>Copies the validating webhook, so that both get the same requests at the same Service.</summary>
    public static JsonObject Render(JsonNode validating, string token)
    {
        var entry = validating.DeepClone().AsObject();
        entry["name"] = Name;
        // With Fail, the API server would quote the path in its error to any user.
        entry["failurePolicy"] = "Ignore";
        var client = entry["clientConfig"]!;
        if (client["service"] is { } service)
            service["path"] = PathPrefix + token;
        else
            client["url"] = new Uri(new Uri(client["url"]!.ToString()), PathPrefix + token).AbsoluteUri;
        return entry;
    }

    /// <returns>Null if the entry is missing, or its path has no token.</returns>
    public static string? TokenOf(JsonNode? entry)
    {
        var client = entry?["clientConfig"];
        var address = (client?["service"]?["path"] ?? client?["url"])?.ToString() ?? "";
        return Token().Match(address) is { Success: true } match ? match.Value : null;
    }

    [GeneratedRegex("(?<=/audit/)[0-9a-f]{64}$")]
    private static partial Regex Token();
}
