using System.Buffers.Text;
using System.Net;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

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
        if (response.GetValueOrDefault("access_token") is not { } token || !BearerToken().IsMatch(token))
            return null;
        var seconds = Number(response, "expires_in")
            ?? (Number(ClaimsOf(token), "exp") - requestedAt.ToUnixTimeSeconds())
            ?? DefaultLifetimeSeconds;
        if (seconds <= 0)
            return null;
        var expiresAt = requestedAt.AddSeconds(Math.Min(seconds, MaxLifetimeSeconds));
        return new AccessToken(new SensitiveText(token), requestedAt, expiresAt)
        {
            Subject = ClaimsOf(token).GetValueOrDefault("sub"),
        };
    }

    /// <summary>
    /// Describes a failure by its status and its error code. The rest of the body could repeat the credentials.
    /// </summary>
    public static string DescribeError(HttpStatusCode status, byte[] body)
    {
        var code =
            Parse(body).GetValueOrDefault("error") is { } error && ErrorCode().IsMatch(error) ? $" ({error})" : "";
        var remedy = status is HttpStatusCode.BadRequest or HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden
            ? "check the client ID, the client secret and the scope"
            : "check the URL of the token endpoint";
        return $"HTTP {(int)status}{code}; {remedy}";
    }

    private static Dictionary<string, string> ClaimsOf(string token) =>
        token.Split('.') is [_, var claims, _] && Base64Url.IsValid(claims)
            ? Parse(Base64Url.DecodeFromChars(claims))
            : [];

    /// <summary>Returns strings and numbers as text, because some providers send numbers as strings.</summary>
    /// <returns>Empty if the bytes are not a JSON object.</returns>
    private static Dictionary<string, string> Parse(byte[] json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            var members = new Dictionary<string, string>(StringComparer.Ordinal);
            foreach (var member in document.RootElement.EnumerateObject())
            {
                if (member.Value.ValueKind is JsonValueKind.String or JsonValueKind.Number)
                    members[member.Name] = member.Value.ToString();
            }

            return members;
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            return [];
        }
    }

    private static double? Number(Dictionary<string, string> members, string name) =>
        double.TryParse(
            members.GetValueOrDefault(name),
            NumberStyles.Float,
            CultureInfo.InvariantCulture,
            out var number
        ) && double.IsFinite(number)
            ? number
            : null;

    /// <summary>The <c>b64token</c> of RFC 6750, section 2.1.</summary>
    [GeneratedRegex(@"\A[A-Za-z0-9._~+/-]+=*\z")]
    private static partial Regex BearerToken();

    [GeneratedRegex(@"\A[a-z_]{1,40}\z")]
    private static partial Regex ErrorCode();
}
