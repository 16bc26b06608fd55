using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using GitOpsKafka.Platform.Connections;

namespace GitOpsKafka.Adapters.Kafka.Connections.Tokens;

/// <summary>
/// Presigns GET requests for the path <c>/</c> with AWS Signature Version 4. The AWS SDK has this only in its internal
/// namespaces. Pure. Source: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html.
/// </summary>
internal sealed class AwsUrlSigner(AwsKeys keys, string region, string service)
{
    private const string Algorithm = "AWS4-HMAC-SHA256";

    /// <returns>The URL, whose last parameter is the signature.</returns>
    public string Presign(
        string host,
        IEnumerable<KeyValuePair<string, string>> parameters,
        DateTimeOffset now,
        TimeSpan lifetime
    )
    {
        var timestamp = now.UtcDateTime.ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);
        string[] scopeParts = [timestamp[..8], region, service, "aws4_request"];
        var scope = string.Join('/', scopeParts);
        var all = new Dictionary<string, string>(parameters, StringComparer.Ordinal)
        {
            ["X-Amz-Algorithm"] = Algorithm,
            ["X-Amz-Credential"] = $"{keys.AccessKeyId}/{scope}",
            ["X-Amz-Date"] = timestamp,
            ["X-Amz-Expires"] = ((long)lifetime.TotalSeconds).ToString(CultureInfo.InvariantCulture),
            ["X-Amz-SignedHeaders"] = "host",
        };
        if (keys.SessionToken is { } session)
            all["X-Amz-Security-Token"] = session.Reveal();

        var query = string.Join(
            '&',
            all.OrderBy(pair => Uri.EscapeDataString(pair.Key), StringComparer.Ordinal)
                .Select(pair => $"{Uri.EscapeDataString(pair.Key)}={Uri.EscapeDataString(pair.Value)}")
        );
        var canonicalRequest = $"GET\n/\n{query}\nhost:{host}\n\nhost\n{Hash("")}";
        var signingKey = scopeParts.Aggregate(Encoding.UTF8.GetBytes($"AWS4{keys.SecretAccessKey.Reveal()}"), Sign);
        var signature = Sign(signingKey, $"{Algorithm}\n{timestamp}\n{scope}\n{Hash(canonicalRequest)}");
        return $"https://{host}/?{query}&X-Amz-Signature={Convert.ToHexStringLower(signature)}";
    }

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static byte[] Sign(byte[] key, string text) => HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text));
}
