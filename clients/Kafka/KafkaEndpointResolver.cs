using GitOpsKafka.Clients.Kafka.External;
using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// Resolves the endpoint of a cluster. For an external cluster, it uses the connection in the resource. Otherwise, in
/// order of precedence, it uses the configured bootstrap servers, the address of the configured listener from the
/// cluster's status, or the brokers' Service. Thread-safe.
/// </summary>
internal sealed class KafkaEndpointResolver(IKubernetesApi kubernetes, KafkaAdminOptions options)
{
    private const string TlsPrefix = "ssl://";

    private readonly ExternalClusterResolver _externalClusters = new(kubernetes, options);

    /// <summary>Returns the current endpoint of the cluster.</summary>
    /// <exception cref="ServerApiException">The endpoint does not exist yet or cannot be determined.</exception>
    public async Task<KafkaEndpoint> ResolveAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (ServerPolicy.IsExternal(cluster))
            return await _externalClusters.ResolveAsync(cluster, cancellationToken);
        if (!options.Bootstrap.TryGetValue(cluster.ToString(), out var configured))
            return options.Listener is { } listener
                ? await ResolveListenerAsync(cluster, listener, cancellationToken)
                : await ResolveInternalAsync(cluster, bootstrap: null, cancellationToken);
        return configured.StartsWith(TlsPrefix, StringComparison.OrdinalIgnoreCase)
            ? await ResolveInternalAsync(cluster, configured[TlsPrefix.Length..], cancellationToken)
            : new KafkaEndpoint(configured);
    }

    /// <param name="bootstrap">Null for the address of the brokers' Service.</param>
    private async Task<KafkaEndpoint> ResolveInternalAsync(
        ResourceKey cluster,
        string? bootstrap,
        CancellationToken cancellationToken
    )
    {
        var reader = new ServerResourceReader(kubernetes, cluster);
        var live = await reader.FindAsync(cancellationToken);
        // Without the resource, the brokers can still be running.
        var listener = ClusterRenderer.OperatorListener(live is null ? new() : reader.Parse<KafkaCluster>(live));
        return new KafkaEndpoint(
            bootstrap ?? ClusterRenderer.BrokersAddress(cluster, listener.Port),
            listener.UsesTls ? await ReadCredentialsAsync(reader, cluster, cancellationToken) : null
        )
        {
            IsInternal = true,
        };
    }

    private async Task<KafkaEndpoint> ResolveListenerAsync(
        ResourceKey cluster,
        string name,
        CancellationToken cancellationToken
    )
    {
        var reader = new ServerResourceReader(kubernetes, cluster);
        var live = reader.Parse<KafkaCluster>(await reader.FindAsync(cancellationToken));
        if (
            live.Spec.Listeners.FirstOrDefault(listener => listener.Name == name)
            is not { Tls: false, Authentication: null }
        )
            throw reader.Failure($"the cluster has no listener \"{name}\" without TLS and authentication");
        return
            live.Status?.Listeners.FirstOrDefault(listener => listener.Name == name)?.BootstrapServers
                is { Length: > 0 } servers
            ? new KafkaEndpoint(servers)
            : throw reader.Failure($"listener \"{name}\" has no address yet");
    }

    /// <summary>Reads the operator's client certificate from the Secret that the worker maintains.</summary>
    private static async Task<KafkaCredentials> ReadCredentialsAsync(
        ServerResourceReader reader,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        var name = CertificateSecrets.OperatorSecretName(cluster.Name);
        var secret = await reader.FindSecretAsync(name, cancellationToken);
        return (secret is null ? null : OperatorSecret.Read(secret))
            ?? throw reader.Failure($"Secret {name} does not contain a client certificate yet");
    }
}
