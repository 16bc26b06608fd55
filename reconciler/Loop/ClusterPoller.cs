using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Queries clusters for their state. It logs once when a cluster stops responding and once when it recovers, instead of
/// at every poll. Not thread-safe.
/// </summary>
internal sealed class ClusterPoller(ILogger logger)
{
    private readonly HashSet<ResourceKey> _unreachable = [];

    /// <param name="clusters">All clusters to query in this poll.</param>
    /// <param name="query">
    /// Queries one cluster. It throws <see cref="KafkaAdminException"/> if the cluster does not respond.
    /// </param>
    public async Task QueryAllAsync(IEnumerable<ResourceKey> clusters, Func<ResourceKey, Task> query)
    {
        // Query concurrently, so that an unavailable cluster does not delay the others.
        var results = await Task.WhenAll(
            clusters.Select(async cluster => (Cluster: cluster, Failure: await TryQueryAsync(cluster, query)))
        );
        foreach (var (cluster, failure) in results)
        {
            if (failure is not null && _unreachable.Add(cluster))
                logger.DependencyUnreachable(cluster, failure);
            else if (failure is null && _unreachable.Remove(cluster))
                logger.DependencyReachable(cluster);
        }

        _unreachable.IntersectWith(results.Select(result => result.Cluster));
    }

    private static async Task<string?> TryQueryAsync(ResourceKey cluster, Func<ResourceKey, Task> query)
    {
        try
        {
            await query(cluster);
            return null;
        }
        catch (KafkaAdminException exception)
        {
            return exception.Message;
        }
    }
}
