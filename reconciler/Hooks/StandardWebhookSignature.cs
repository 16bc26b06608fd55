using System.Security.Cryptography;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// A signature in the Standard Webhooks format, which GitLab sends when a webhook has a signing token. It covers the
/// delivery id, the time and the body. Immutable. See https://www.standardwebhooks.com.
/// </summary>
internal sealed class StandardWebhookSignature(string id, long timestamp, string[] signatures)
{
    /// <summary>How far the signed time may be from the current time. This limits replays.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(5);

    private const string KeyPrefix = "whsec_";

    /// <returns>Null when one of the three headers is missing or malformed.</returns>
    public static StandardWebhookSignature? Find(IHeaderDictionary headers)
    {
        if (headers["webhook-id"] is not [{ } id] || headers["webhook-signature"] is not [{ } signatures])
            return null;
        if (!long.TryParse(headers["webhook-timestamp"].ToString(), NumberStyles.None, null, out var timestamp))
            return null;
        // During a key rotation the header has several signatures.
        return new StandardWebhookSignature(id, timestamp, signatures.Split(' '));
    }

    public bool Matches(ReadOnlySpan<byte> body, byte[] secret, DateTimeOffset now)
    {
        if (Math.Abs(now.ToUnixTimeSeconds() - timestamp) > Tolerance.TotalSeconds)
            return false;
        using var hmac = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, KeyOf(secret));
        hmac.AppendData(Encoding.UTF8.GetBytes($"{id}.{timestamp}."));
        hmac.AppendData(body);
        var expected = Encoding.ASCII.GetBytes("v1," + Convert.ToBase64String(hmac.GetHashAndReset()));
        return Array.Exists(signatures, signature =>
            CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(signature), expected)
        );
    }

    /// <summary>A signing token is <c>whsec_</c> and the key in base64. Any other secret is the key itself.</summary>
    private static byte[] KeyOf(byte[] secret)
    {
        var text = Encoding.UTF8.GetString(secret);
        var key = new byte[secret.Length];
        if (
            text.StartsWith(KeyPrefix, StringComparison.Ordinal)
            && Convert.TryFromBase64String(text[KeyPrefix.Length..], key, out var length)
            && length > 0
        )
        {
            return key[..length];
        }

        return secret;
    }
}
