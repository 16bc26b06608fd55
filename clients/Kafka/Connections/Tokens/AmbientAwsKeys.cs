using Amazon.Runtime;
using Amazon.Runtime.Credentials;

namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

/// <summary>
/// Reads the AWS identity of this process from the default credential chain of the AWS SDK, which caches and refreshes
/// it. Thread-safe.
/// </summary>
internal static class AmbientAwsKeys
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <returns>The keys, and their expiry time if they are temporary.</returns>
    /// <exception cref="ConnectionException">No source of the chain provided credentials.</exception>
    public static async Task<(AwsKeys Keys, DateTimeOffset? ExpiresAt)> ReadAsync()
    {
        try
        {
            return await ReadFromChainAsync().WaitAsync(Timeout);
        }
        catch (Exception failure)
        {
            // The sources throw unrelated types: the SDK's own exceptions, and those of files, HTTP and processes.
            throw new ConnectionException(
                ConnectionFailure.TokenRequestFailed,
                $"cannot load the AWS identity of this process: {failure.Message.ReplaceLineEndings(" ").Trim()}",
                failure
            );
        }
    }

    private static async Task<(AwsKeys Keys, DateTimeOffset? ExpiresAt)> ReadFromChainAsync()
    {
        AWSCredentials source = await DefaultAWSCredentialsIdentityResolver.GetCredentialsAsync();
        var current = await source.GetCredentialsAsync();
        var session = current.UseToken ? new SensitiveText(current.Token) : null;
        return (new AwsKeys(current.AccessKey, new SensitiveText(current.SecretKey), session), source.Expiration);
    }
}
