using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>
/// Prints the progress from a cluster's status until a requested operation is complete. Each instance is used once.
/// </summary>
/// <param name="isComplete">Checks each version of the cluster, and throws if the operation has failed.</param>
internal sealed class ClusterWatcher(CliServices services, IKubernetesApi api, Func<KubeObject, Task<bool>> isComplete)
{
    // Avoids a busy loop if the API server closes every watch immediately.
    private static readonly TimeSpan ReconnectDelay = TimeSpan.FromSeconds(1);

    private string _lastMessage = "";

    /// <summary>The version at which the next watch resumes.</summary>
    private string _resourceVersion = "";

    /// <param name="cluster">The live KafkaCluster that has the request annotation.</param>
    /// <exception cref="CommandException">The operation has failed, or the cluster was deleted.</exception>
    public async Task WaitAsync(KubeObject cluster, CancellationToken cancellationToken)
    {
        _resourceVersion = cluster.ResourceVersion;
        if (await ReportProgressAsync(cluster))
            return;
        while (!await WatchAsync(cluster.Key, cancellationToken))
            await Task.Delay(ReconnectDelay, services.Time, cancellationToken);
    }

    /// <returns>False if the watch ended before the operation was complete.</returns>
    private async Task<bool> WatchAsync(ObjectKey cluster, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (
                var change in api.WatchAsync(cluster.Type, cluster.Namespace, null, _resourceVersion, cancellationToken)
            )
            {
                _resourceVersion = change.ResourceVersion;
                if (change.Object is not { } updated || updated.Key != cluster)
                    continue;
                if (change.Type == WatchEventType.Deleted)
                    throw ClusterDeleted(cluster);
                if (await ReportProgressAsync(updated))
                    return true;
            }

            return false;
        }
        catch (KubernetesApiException failure) when (failure.IsExpired)
        {
            // Resume from the version of a list. The cluster's own version may also have expired if it has not been
            // updated for a long time.
            var list = await api.ListAsync(cluster.Type, cluster.Namespace, null, cancellationToken);
            _resourceVersion = list.ResourceVersion;
            return await ReportProgressAsync(
                list.Items.FirstOrDefault(live => live.Key == cluster) ?? throw ClusterDeleted(cluster)
            );
        }
    }

    private static CommandException ClusterDeleted(ObjectKey cluster) => new($"{cluster} was deleted");

    /// <summary>The progress of a cluster that is not ready would otherwise hide a suspension of its source.</summary>
    private static string MessageOf(KubeObject live)
    {
        if (ReportedBlock.Of(live)?.Reason is { Code: Suspension.BlockCode } suspension)
            return suspension.Explanation;
        var state = ResourceState.Of(live);
        return state.Name == "ready" ? "" : state.Message;
    }

    /// <summary>Prints the status message if it has changed, and returns whether the operation is complete.</summary>
    private async Task<bool> ReportProgressAsync(KubeObject live)
    {
        if (await isComplete(live))
            return true;
        var message = MessageOf(live);
        if (message.Length > 0 && message != _lastMessage)
            services.Console.Note(message);
        _lastMessage = message;
        return false;
    }
}
