using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>Reads and writes the ConfigMap of the <see cref="RequestQueue"/>. Thread-safe.</summary>
public sealed class RequestQueueStore(IKubernetesApi kubernetes, EventCluster cluster)
{
    private const int MaxAttempts = 10;

    /// <summary>All writers share one field manager, so that each can remove the entries of the others.</summary>
    private static readonly ApplyOptions Apply = new(MetadataKeys.FieldManager);

    /// <returns>Null if the ConfigMap does not exist.</returns>
    /// <exception cref="KubernetesApiException">The ConfigMap is foreign, or it could not be read.</exception>
    public async Task<RequestQueue?> ReadAsync(CancellationToken cancellationToken)
    {
        if (await kubernetes.GetAsync(cluster.RequestsKey, cancellationToken) is not { } live)
            return null;
        var queue = RequestQueue.Read(live, cluster);
        InstallationObjects.RequireState(live, queue.Entries.Select(entry => entry.Key));
        return queue;
    }

    /// <summary>Creates the ConfigMap. Only workers have the permission for that.</summary>
    public Task CreateAsync(CancellationToken cancellationToken) =>
        kubernetes.CreateAsync(RequestQueue.RenderEmpty(cluster.RequestsKey), cancellationToken);

    /// <summary>Changes the queue, and starts again if another process has changed it concurrently.</summary>
    /// <returns>False if the ConfigMap does not exist.</returns>
    public async Task<bool> UpdateAsync(Func<RequestQueue, RequestQueue> change, CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            if (await ReadAsync(cancellationToken) is not { } queue)
                return false;
            try
            {
                await kubernetes.ApplyAsync(change(queue).ToConfigMap(), Apply, cancellationToken);
                return true;
            }
            catch (KubernetesApiException conflict) when (conflict.IsConflict && attempt < MaxAttempts)
            {
                // The next attempt reads the newer queue.
            }
        }
    }
}
