using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>Runs the watch caches for the lifetime of the process.</summary>
internal sealed class WatchLoop(WatchCaches caches) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => caches.RunAsync(stoppingToken);
}
