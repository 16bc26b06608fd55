using System.Buffers.Text;

namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

/// <summary>
/// Creates the tokens of Amazon MSK's IAM access control. A token is a presigned URL for the action
/// <c>kafka-cluster:Connect</c>, which the client never requests. Thread-safe. Source:
/// https://github.com/aws/aws-msk-iam-sasl-signer-go.
/// </summary>
internal sealed class MskTokenSource(SaslSettings.AwsIam settings, TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);

    /// <exception cref="ConnectionException">The process has no AWS identity.</exception>
    public async Task<AccessToken> CreateAsync()
    {
        var (keys, keysExpireAt) = settings.Keys is { } given ? (given, null) : await AmbientAwsKeys.ReadAsync();
        var now = time.GetUtcNow();
        var url = new AwsUrlSigner(keys, settings.Region, "kafka-cluster").Presign(
            $"kafka.{settings.Region}.amazonaws.com",
            [new("Action", "kafka-cluster:Connect")],
            now,
            Lifetime
        );

        // AWS's signers add the user agent after signing.
        var token = Base64Url.EncodeToString(Encoding.UTF8.GetBytes($"{url}&User-Agent=gitopskafka"));
        var expiresAt = keysExpireAt is { } expiry && expiry > now && expiry < now + Lifetime ? expiry : now + Lifetime;
        return new AccessToken(new SensitiveText(token), now, expiresAt);
    }
}
