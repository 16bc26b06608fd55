using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Marks the resources that an external server rejected as RetryPending when their
/// <see cref="RejectionBackoff"/> ends. The reconciler then requests their changes again.
/// </summary>
internal abstract class RejectionRetryLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    StatusWriter status,
    TimeProvider time,
    ILogger logger
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly LoopStatusWriter _writer = new(status, time, logger);

    /// <summary>The kind of the external servers.</summary>
    protected abstract ResourceType ServerType { get; }

    /// <summary>The kinds that are applied on those servers.</summary>
    protected abstract IEnumerable<Dependent> Dependents { get; }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var servers = caches.Of(ServerType);
        while (!cancellationToken.IsCancellationRequested)
        {
            var version = servers.Version;
            if (servers.Snapshot.IsEmpty)
            {
                await servers.WaitForChangeAsync(version, cancellationToken);
                continue;
            }

            foreach (var dependent in Dependents)
                await RetryAsync(dependent, cancellationToken);
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private async Task RetryAsync(Dependent dependent, CancellationToken cancellationToken)
    {
        var servers = caches.Of(ServerType).Snapshot;
        foreach (var live in caches.Of(dependent.Type).Snapshot.Values.Where(live => live.IsConditionTrue("Stalled")))
        {
            if (
                ResourceKinds.ParentOf(live) is { } parent
                && servers.GetValueOrDefault(ResourceKinds.ObjectOf(parent)) is { } server
                && assignment.Owns(ResourceKinds.ResourceOf(live.Key))
                && RejectionBackoff.DueRetry(live, server, status.Now) is { } health
            )
                await _writer.TryWriteIfUnchangedAsync(
                    live,
                    dependent.StatusOf(live, health, status.Now),
                    cancellationToken
                );
        }
    }

    /// <param name="StatusOf">Returns the status of a live resource with another health.</param>
    protected sealed record Dependent(ResourceType Type, Func<KubeObject, Health, DateTimeOffset, object> StatusOf);
}
