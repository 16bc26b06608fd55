using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Kinds.Clusters.Scaling;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// Prints the progress from a cluster's status until a worker clears the <see cref="MetadataKeys.Rebalance"/>
/// annotation. Each instance is used once.
/// </summary>
internal sealed class RebalanceWatcher(CliServices services, IKubernetesApi api)
{
    // Avoids a busy loop if the API server closes every watch immediately.
    private static readonly TimeSpan ReconnectDelay = TimeSpan.FromSeconds(1);

    private string _lastMessage = "";

    /// <summary>
    /// The version at which the next watch resumes. No update may be missed: the annotation is empty only briefly
    /// before it is removed, and only that state distinguishes a completed rebalance from a canceled one.
    /// </summary>
    private string _resourceVersion = "";

    /// <param name="cluster">The live KafkaCluster that has the request annotation.</param>
    /// <exception cref="CommandException">
    /// The rebalance is not possible or was canceled, or the cluster was deleted.
    /// </exception>
    public async Task WaitAsync(KubeObject cluster, CancellationToken cancellationToken)
    {
        _resourceVersion = cluster.ResourceVersion;
        if (ReportProgress(cluster))
            return;
        while (!await WatchAsync(cluster.Key, cancellationToken))
            await Task.Delay(ReconnectDelay, services.Time, cancellationToken);
    }

    /// <returns>False if the watch ended before the rebalance was complete.</returns>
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
                if (ReportProgress(updated))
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
            return ReportProgress(
                list.Items.FirstOrDefault(live => live.Key == cluster) ?? throw ClusterDeleted(cluster)
            );
        }
    }

    private static CommandException ClusterDeleted(ObjectKey cluster) => new($"{cluster} was deleted");

    /// <summary>Prints the status message if it has changed, and returns whether the rebalance is complete.</summary>
    private bool ReportProgress(KubeObject live)
    {
        var request = live.Annotation(MetadataKeys.Rebalance)
            ?? throw new CommandException(
                "the rebalance annotation was removed: the rebalance was canceled, or it completed while the "
                    + "watch was disconnected"
            );
        if (request.Length == 0)
        {
            services.Console.Note("rebalance complete");
            return true;
        }

        var state = ResourceState.Of(live);
        if (state.Reason == PartitionMovePlanning.Code)
            throw new CommandException(
                $"{state.Message}; the request stays pending until you remove the annotation {MetadataKeys.Rebalance}"
            );
        if (state.Name != "ready" && state.Message != _lastMessage)
            services.Console.Note(state.Message);
        _lastMessage = state.Message;
        return false;
    }
}
