using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Clients.Kafka.External;

/// <summary>Reads a live ExternalKafkaCluster, and the Secrets in its own namespace. Thread-safe.</summary>
internal sealed class ExternalClusterResolver(IKubernetesApi kubernetes, KafkaAdminOptions options)
{
    private readonly ConnectionResolver _connections = new(kubernetes, options);

    /// <exception cref="ServerApiException">The resource or a Secret does not exist or cannot be used.</exception>
    public async Task<KafkaEndpoint> ResolveAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        var (cluster, _) = await GetAsync(key, cancellationToken);
        var connection = await _connections.ResolveAsync(key.Namespace, cluster.Spec.Connection, cancellationToken);
        return KafkaEndpoint.Of(connection) with { Pin = PinOf(cluster) };
    }

    /// <returns>The cluster, and a value that changes with its spec and its pinned ID.</returns>
    /// <exception cref="ServerApiException">The resource does not exist or cannot be read.</exception>
    public async Task<(ExternalKafkaCluster Cluster, string Version)> GetAsync(
        ResourceKey key,
        CancellationToken cancellationToken
    )
    {
        var reader = new ServerResourceReader(kubernetes, key);
        var live = await reader.FindAsync(cancellationToken);
        var cluster = reader.Parse<ExternalKafkaCluster>(live);
        return (cluster, $"{live.Uid}/{live.Generation}/{cluster.PinnedId()}");
    }

    /// <summary>Returns null if the cluster has no pinned ID yet.</summary>
    public static ClusterPin? PinOf(ExternalKafkaCluster cluster) =>
        cluster.PinnedId() is { } id ? new ClusterPin(cluster.Key.ToString(), id) : null;
}
