using System.Buffers.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Login;

/// <summary>
/// Derives the Kubernetes user from an ID token as kube-apiserver does, so that the same bindings apply. Unlike the API
/// server, it never accepts a <c>system:</c> name. Thread-safe. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/authentication/#openid-connect-tokens.
/// </summary>
internal sealed class ClaimMapping(IOptions<OidcOptions> options)
{
    private const string EmailClaim = "email";
    private const string ReservedPrefix = "system:";

    private readonly OidcOptions _options = options.Value;
    private readonly Regex? _groupsPattern = ParsePattern(options.Value.GroupsPattern);

    /// <returns>Null if the pattern is empty.</returns>
    /// <exception cref="ArgumentException">The pattern is invalid.</exception>
    /// <exception cref="NotSupportedException">The pattern needs backtracking.</exception>
    public static Regex? ParsePattern(string? pattern) =>
        string.IsNullOrEmpty(pattern) ? null : new Regex(pattern, RegexOptions.NonBacktracking);

    /// <param name="encodedPayload">The second part of a token whose signature and lifetime are valid.</param>
    /// <exception cref="LoginException">The claims do not identify an acceptable user.</exception>
    public UserIdentity Map(string encodedPayload)
    {
        var claims = JsonElement.Parse(Base64Url.DecodeFromChars(encodedPayload));
        // The library also accepts the issuer that the discovery document names.
        if (claims.Text("iss") != _options.IssuerUrl)
            throw new LoginException($"The issuer of the ID token is not {_options.IssuerUrl}.");
        foreach (var (claim, value) in _options.RequiredClaims)
        {
            if (claims.Text(claim) != value)
                throw new LoginException($"The claim \"{claim}\" of the ID token does not have the required value.");
        }

        var name = ReadName(claims);
        var displayName = claims.Text("preferred_username") ?? claims.Text(EmailClaim) ?? name;
        return new UserIdentity(name, displayName, ReadGroups(claims), ReadExpiry(claims));
    }

    private string ReadName(JsonElement claims)
    {
        var claim = _options.UsernameClaim;
        if (claims.Text(claim) is not { Length: > 0 } value)
            throw new LoginException($"The ID token has no claim \"{claim}\". Check the scopes of the console.");
        if (
            claim == EmailClaim
            && claims.TryGetProperty("email_verified", out var verified)
            && verified.ValueKind != JsonValueKind.True
        )
            throw new LoginException("The OIDC provider has not verified your email address.");

        var prefix = _options.UsernamePrefix switch
        {
            "-" => "",
            null or "" => claim == EmailClaim ? "" : $"{_options.IssuerUrl}#",
            var configured => configured,
        };
        if (IsReserved(prefix + value))
            throw new LoginException($"User names that start with {ReservedPrefix} are reserved for Kubernetes.");
        return prefix + value;
    }

    private ImmutableArray<string> ReadGroups(JsonElement claims)
    {
        if (_options.GroupsClaim is not { Length: > 0 } claim || !claims.TryGetProperty(claim, out var value))
            return [];
        JsonElement[] entries = value.ValueKind switch
        {
            JsonValueKind.Null => [],
            JsonValueKind.Array => [.. value.EnumerateArray()],
            _ => [value],
        };
        if (Array.Exists(entries, entry => entry.ValueKind != JsonValueKind.String))
            throw new LoginException($"The claim \"{claim}\" of the ID token must be a string or a list of strings.");
        return
        [
            .. entries
                .Select(entry => entry.GetString()!)
                .Where(group => _groupsPattern is null || _groupsPattern.IsMatch(group))
                .Select(group => _options.GroupsPrefix + group)
                .Where(group => !IsReserved(group))
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
    }

    private static DateTimeOffset ReadExpiry(JsonElement claims)
    {
        if (!claims.TryGetProperty("exp", out var expiry) || expiry.ValueKind != JsonValueKind.Number)
            throw new LoginException("The ID token has no expiration time.");
        var latest = DateTimeOffset.MaxValue.ToUnixTimeSeconds();
        return DateTimeOffset.FromUnixTimeSeconds((long)Math.Clamp(expiry.GetDouble(), 0, latest));
    }

    private static bool IsReserved(string name) => name.StartsWith(ReservedPrefix, StringComparison.Ordinal);
}
