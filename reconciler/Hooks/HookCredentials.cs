using System.Buffers;
using System.Security.Cryptography;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// The proof in a request's headers that the sender knows the secret. One valid proof is enough: GitLab can send a
/// token and a signature with different secrets, and an ingress can add its own login. Comparisons take constant
/// time. Immutable.
/// </summary>
internal sealed class HookCredentials
{
    /// <summary>The remedy in the response to a sender without credentials.</summary>
    public const string Expected =
        "send sha256=<hex of HMAC-SHA256> in X-Signature, X-Hub-Signature-256 or X-Hub-Signature, "
        + "a webhook-signature, or the secret in X-Gitlab-Token or as the password of basic authentication";

    // GitHub and Gitea also send X-Hub-Signature, but with SHA-1, which is not accepted. Bitbucket puts SHA-256 there.
    private static readonly (string Header, string Prefix)[] HmacHeaders =
    [
        ("X-Signature", "sha256="),
        ("X-Hub-Signature-256", "sha256="),
        ("X-Hub-Signature", "sha256="),
        ("X-Forgejo-Signature", ""),
        ("X-Gitea-Signature", ""),
    ];

    private readonly byte[]? _hmac;
    private readonly StandardWebhookSignature? _standard;
    private readonly List<byte[]> _tokens = [];

    private HookCredentials(IHeaderDictionary headers)
    {
        _hmac = ReadHmac(headers);
        _standard = StandardWebhookSignature.Find(headers);
        if (headers["X-Gitlab-Token"] is [{ Length: > 0 } token])
            _tokens.Add(Encoding.UTF8.GetBytes(token));
        if (ReadPassword(headers.Authorization.ToString()) is { } password)
            _tokens.Add(password);
    }

    /// <summary>Whether the request has a signature, which can only be checked together with the body.</summary>
    public bool HasSignature => _hmac is not null || _standard is not null;

    /// <returns>Null when the request has no well-formed credentials.</returns>
    public static HookCredentials? Find(IHeaderDictionary headers)
    {
        var credentials = new HookCredentials(headers);
        return credentials.HasSignature || credentials._tokens.Count > 0 ? credentials : null;
    }

    /// <summary>Whether the request contains the secret itself. Hashes are compared to hide its length.</summary>
    public bool TokenMatches(byte[] secret) =>
        _tokens.Exists(token =>
            CryptographicOperations.FixedTimeEquals(SHA256.HashData(token), SHA256.HashData(secret))
        );

    public bool SignatureMatches(ReadOnlySpan<byte> body, byte[] secret, DateTimeOffset now) =>
        (_hmac is not null && CryptographicOperations.FixedTimeEquals(HMACSHA256.HashData(secret, body), _hmac))
        || _standard?.Matches(body, secret, now) == true;

    /// <returns>Null when there is no SHA-256 signature, or when two of them differ.</returns>
    private static byte[]? ReadHmac(IHeaderDictionary headers)
    {
        var values = HmacHeaders
            .SelectMany(known =>
                headers[known.Header]
                    .Where(value => value?.StartsWith(known.Prefix, StringComparison.OrdinalIgnoreCase) == true)
                    .Select(value => value![known.Prefix.Length..])
            )
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToList();
        var hmac = new byte[HMACSHA256.HashSizeInBytes];
        if (values is not [var hex] || hex.Length != 2 * hmac.Length)
            return null;
        return Convert.FromHexString(hex, hmac, out _, out _) is OperationStatus.Done ? hmac : null;
    }

    /// <summary>Azure DevOps cannot sign. It sends basic authentication, and the user name is ignored.</summary>
    private static byte[]? ReadPassword(string authorization)
    {
        const string Scheme = "Basic ";
        if (!authorization.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase))
            return null;
        var login = new byte[authorization.Length];
        if (!Convert.TryFromBase64String(authorization[Scheme.Length..], login, out var length))
            return null;
        var colon = login.AsSpan(0, length).IndexOf((byte)':');
        return colon < 0 ? null : login[(colon + 1)..length];
    }
}
