using System.Buffers.Text;
using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using GitOpsKafka.Platform.Connections;

namespace GitOpsKafka.Adapters.Kafka.Connections.Tokens;

/// <summary>Parses the responses of a token endpoint. Pure. Source: RFC 6749, sections 5.1 and 5.2.</summary>
internal static partial class TokenResponse
{
    /// <summary>The lifetime of a token that does not state one.</summary>
    private const double DefaultLifetimeSeconds = 300;

    private const double MaxLifetimeSeconds = 86_400;

    /// <returns>Null if the response has no token that SASL can carry, or the token has expired.</returns>
    public static AccessToken? TryRead(byte[] body, DateTimeOffset requestedAt)
    {
        var response = Parse(body);
        if (Text(response, "access_token") is not { } token || !BearerToken().IsMatch(token))
            return null;
        var seconds = Number(response, "expires_in")
            ?? (Number(ClaimsOf(token), "exp") - requestedAt.ToUnixTimeSeconds())
            ?? DefaultLifetimeSeconds;
        if (seconds <= 0)
            return null;
        var expiresAt = requestedAt.AddSeconds(Math.Min(seconds, MaxLifetimeSeconds));
        return new AccessToken(new SensitiveText(token), requestedAt, expiresAt);
    }

    /// <summary>
    /// Describes a failure by its status and its error code. The rest of the body could repeat the credentials.
    /// </summary>
    public static string DescribeError(HttpStatusCode status, byte[] body)
    {
        var code = Text(Parse(body), "error") is { } error && ErrorCode().IsMatch(error) ? $" ({error})" : "";
        var remedy = status is HttpStatusCode.BadRequest or HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden
            ? "check the client ID, the client secret and the scope"
            : "check the URL of the token endpoint";
        return $"HTTP {(int)status}{code}; {remedy}";
    }

    private static JsonElement? ClaimsOf(string token) =>
        token.Split('.') is [_, var claims, _] && Base64Url.IsValid(claims)
            ? Parse(Base64Url.DecodeFromChars(claims))
            : null;

    /// <returns>Null if the bytes are not a JSON object.</returns>
    private static JsonElement? Parse(byte[] json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            return document.RootElement.ValueKind == JsonValueKind.Object ? document.RootElement.Clone() : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns a string or a number as text. Some providers send <c>expires_in</c> as a string.</summary>
    private static string? Text(JsonElement? json, string name) =>
        json is { } found
        && found.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.String or JsonValueKind.Number
            ? value.ToString()
            : null;

    private static double? Number(JsonElement? json, string name) =>
        double.TryParse(Text(json, name), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
        && double.IsFinite(number)
            ? number
            : null;

    /// <summary>The <c>b64token</c> of RFC 6750, section 2.1.</summary>
    [GeneratedRegex(@"\A[A-Za-z0-9._~+/-]+=*\z")]
    private static partial Regex BearerToken();

    [GeneratedRegex(@"\A[a-z_]{1,40}\z")]
    private static partial Regex ErrorCode();
}
