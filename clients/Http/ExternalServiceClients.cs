using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Clients.Http;

/// <summary>
/// Connects to external registries and Connect clusters with their live resources, and with the Secrets in the
/// namespaces of those resources. Whatever was planned, it sends no write in the mode Observe. Thread-safe.
/// </summary>
/// <param name="caches">Null in the CLI, which has only the network access of its user.</param>
/// <param name="forwarder">Null if every server is reached directly.</param>
public sealed class ExternalServiceClients(
    IKubernetesApi kubernetes,
    IOptions<KafkaAdminOptions> options,
    TimeProvider time,
    WatchCaches? caches = null,
    PortForwarder? forwarder = null
)
{
    /// <summary>
    /// The server of a live resource is checked every few seconds, so an idle client has no resource.
    /// </summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromHours(2);

    private readonly ConnectionResolver _secrets = new(kubernetes, options.Value);
    private readonly AddressGuard? _guard = caches is null ? null : new AddressGuard(caches);

    // A replaced client is not disposed of, because other calls may still use it. It closes its idle connections
    // itself.
    private readonly ConcurrentDictionary<ResourceKey, Entry> _entries = new();

    /// <summary>
    /// Returns a sender for a short series of requests. It reads the resource before its first request and before every
    /// write.
    /// </summary>
    /// <param name="isWrite">Returns whether a request can change the server.</param>
    internal HttpSender CreateSender(ResourceKey key, Func<HttpRequestMessage, bool> isWrite)
    {
        ExternalHttpClient? current = null;
        return async (request, cancellationToken) =>
        {
            var writes = isWrite(request);
            var client = current is not null && !writes ? current : await ResolveAsync(key, writes, cancellationToken);
            current = client;
            try
            {
                return await client.SendAsync(request, cancellationToken);
            }
            catch (ServerApiException failure) when (!failure.IsRejection)
            {
                // The Secrets may have been corrected or rotated.
                current = null;
                if (_entries.TryGetValue(key, out var entry))
                    _entries.TryUpdate(key, entry with { Version = null }, entry);
                throw;
            }
        };
    }

    private async Task<ExternalHttpClient> ResolveAsync(
        ResourceKey key,
        bool isWrite,
        CancellationToken cancellationToken
    )
    {
        var (spec, version) = await ReadAsync(key, cancellationToken);
        if (isWrite && spec.Mode == ManagementMode.Observe)
            throw HttpFailures.Failure(
                ExternalReasons.ObserveOnly,
                $"no write is sent, because the mode of {key} is Observe"
            );

        var entry = _entries.GetValueOrDefault(key);
        if (
            entry is not null
            && entry.Version == version
            && time.GetElapsedTime(entry.ResolvedAt) < options.Value.CredentialsInterval
        )
            return entry.Client;

        var connection = await ResolveSecretsAsync(key, spec.Connection, cancellationToken);
        var client =
            entry is not null && entry.Client.Connection == connection ? entry.Client : CreateClient(key, connection);
        _entries[key] = new Entry(client, version, time.GetTimestamp());
        foreach (var idle in _entries.Where(other => time.GetElapsedTime(other.Value.ResolvedAt) > IdleTimeout))
            _entries.TryRemove(idle);
        return client;
    }

    private async Task<(ExternalServiceSpec Spec, string Version)> ReadAsync(
        ResourceKey key,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var live = await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken)
                ?? throw Unavailable("the resource does not exist");
            var service = live.ReadExternalService() ?? throw Unavailable("it does not match the schema of its kind");
            return (service.CommonSpec(), $"{live.Uid}/{live.Generation}");
        }
        catch (KubernetesApiException failure)
        {
            throw Unavailable(failure.Message);
        }

        ServerApiException Unavailable(string problem) =>
            HttpFailures.Failure(ExternalReasons.WaitingForCluster, $"cannot read {key}: {problem}");
    }

    private async Task<ResolvedHttpConnection> ResolveSecretsAsync(
        ResourceKey key,
        HttpConnectionSpec spec,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await _secrets.ReadSecretsAsync(key.Namespace, spec.SecretNames(), cancellationToken)).Resolve(
                spec
            );
        }
        catch (Exception failure) when (ConnectionException.FailureOf(failure) is { } cause)
        {
            throw HttpFailures.Failure(cause.ToString(), $"cannot connect to {key}: {failure.Message}");
        }
    }

    private ExternalHttpClient CreateClient(ResourceKey key, ResolvedHttpConnection connection)
    {
        if (forwarder is not null)
            return new ExternalHttpClient(connection, time, forwarder.ConnectHttpAsync);
        return _guard is null
            ? new ExternalHttpClient(connection, time)
            : new ExternalHttpClient(connection, time, (context, cancellationToken) =>
                _guard.ConnectAsync(key.Namespace, context.DnsEndPoint, cancellationToken)
            );
    }

    /// <param name="Version">
    /// The UID and the generation of the resource; null if the Secrets must be read again.
    /// </param>
    private sealed record Entry(ExternalHttpClient Client, string? Version, long ResolvedAt);
}
