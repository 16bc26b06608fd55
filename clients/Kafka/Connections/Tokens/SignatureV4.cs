using System.Security.Cryptography;

namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

/// <summary>
/// Signs canonical requests with AWS Signature Version 4, which Google Cloud Storage uses under another name. Pure.
/// Source: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html.
/// </summary>
/// <param name="dialect"><c>AWS4</c> or <c>GOOG4</c>.</param>
internal sealed class SignatureV4(string dialect, DateTimeOffset now, string region, string service)
{
    public string Algorithm => $"{dialect}-HMAC-SHA256";

    public string Timestamp { get; } = now.UtcDateTime.ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);

    public string Scope => string.Join('/', ScopeParts);

    private string[] ScopeParts => [Timestamp[..8], region, service, $"{dialect.ToLowerInvariant()}_request"];

    public static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <returns>The signature in hexadecimal.</returns>
    public string Sign(string canonicalRequest, string secretKey)
    {
        var signingKey = ScopeParts.Aggregate(Encoding.UTF8.GetBytes(dialect + secretKey), Hmac);
        return Convert.ToHexStringLower(
            Hmac(signingKey, $"{Algorithm}\n{Timestamp}\n{Scope}\n{Hash(canonicalRequest)}")
        );
    }

    private static byte[] Hmac(byte[] key, string text) => HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text));
}
