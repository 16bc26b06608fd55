using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Operations;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Queries.Live;

/// <summary>Publishes the changes in the watch caches as live updates.</summary>
public sealed class WatchCacheRelay(WatchCaches caches, LiveUpdates updates) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        caches.ObjectChanged += Publish;
        try
        {
            // An empty list changes no object, but it ends the notice that the resources are loading.
            await caches.WaitForSyncAsync(stoppingToken);
            updates.PublishToAll();
            await Task.Delay(Timeout.Infinite, stoppingToken);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The host is stopping.
        }
        finally
        {
            caches.ObjectChanged -= Publish;
        }
    }

    private void Publish(ObjectKey key)
    {
        if (ResourceKinds.Find(key.Type.Kind) is { } kind)
        {
            updates.Publish(kind.Name, key.Namespace);
            return;
        }

        if (
            key.Type == ResourceType.KafkaOperations
            && caches.Find(key.Type)?.Snapshot.GetValueOrDefault(key) is { } live
            && KafkaOperation.Read(live) is { } operation
        )
            updates.Publish(operation.Resource.Kind, operation.Resource.Namespace);

        // A generated object, such as a pod, appears on the pages of the kinds that watch its type.
        foreach (var owner in ResourceKinds.All.Where(owner => owner.WatchedTypes.Contains(key.Type)))
            updates.Publish(owner.Name, key.Namespace);
    }
}
