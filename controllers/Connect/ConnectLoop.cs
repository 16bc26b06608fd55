using System.Collections.Concurrent;
using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Connectors;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Connect;

/// <summary>
/// Keeps the status of every KafkaConnect and its connectors up to date. Only the worker that owns a KafkaConnect
/// writes these statuses. It queries the Connect workers once for all their connectors.
/// </summary>
internal sealed class ConnectLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    WorkTracker workTracker,
    IConnectApiProvider connects,
    ConnectorMonitor connectors,
    StatusWriter status,
    TimeProvider time,
    ILogger<ConnectLoop> logger
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The installed plugins by UID of the KafkaConnect, with the template revision for which the Connect workers
    /// reported them.
    /// </summary>
    private readonly ConcurrentDictionary<string, (string Revision, ImmutableArray<ConnectorPlugin> Plugins)> _plugins =
        new(StringComparer.Ordinal);

    private readonly MessageDeduplicator _statusFailures = new(time);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            var observed = ObservedState.Unknown with { Objects = caches.Observe() };
            var owned = observed
                .OfType(ResourceKinds.Connects)
                .Values.Where(live => !live.IsTerminating && assignment.Owns(ResourceKinds.ResourceOf(live.Key)))
                .ToList();
            foreach (
                var removed in _plugins.Keys.Except(owned.Select(live => live.Uid), StringComparer.Ordinal).ToList()
            )
                _plugins.TryRemove(removed, out _);
            // Process the Connect clusters concurrently, so that an unreachable one does not delay the others.
            await Task.WhenAll(owned.Select(live => ReconcileAsync(live, observed, cancellationToken)));
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private async Task ReconcileAsync(KubeObject live, ObservedState observed, CancellationToken cancellationToken)
    {
        if (ResourceJson.TryRead<KafkaConnect>(live.Json) is not { } connect)
            return;
        try
        {
            if (
                observed.Find(ConnectRenderer.StatefulSetKeyOf(connect.Key)) is { } workers
                && workers.At("status", "readyReplicas") is not null
            )
                await QueryWorkersAsync(live, connect, workers, observed, cancellationToken);
            else
                await connectors.ReportOutageAsync(
                    connect.Key,
                    $"{connect.Key} has no ready worker",
                    observed,
                    cancellationToken
                );
        }
        catch (KafkaAdminException exception)
        {
            logger.ConnectorQueryFailed(exception, connect.Key);
        }

        try
        {
            await status.WriteIfUnchangedAsync(
                live,
                ConnectStatus.Of(
                    live,
                    connect,
                    observed,
                    GetCurrentWork(connect, observed),
                    _plugins.TryGetValue(live.Uid, out var cached) ? cached.Plugins : null,
                    time.GetUtcNow()
                ),
                cancellationToken
            );
            _statusFailures.Clear(live);
        }
        catch (KubernetesApiException rejection)
        {
            if (_statusFailures.IsNew(live, rejection.Message))
                logger.StatusUpdateFailed(rejection, $"{connect.Key}");
        }
    }

    /// <summary>
    /// Returns the current work, and clears a retried failure if the Connect workers became ready after their change
    /// timed out. No further change is requested in that case, so nothing else would clear it.
    /// </summary>
    private Work? GetCurrentWork(KafkaConnect connect, ObservedState observed)
    {
        if (
            workTracker.Get(connect.Key) is { IsRetried: true } failed
            && ConnectStatus.AreRolledOut(connect, observed.Find(ConnectRenderer.StatefulSetKeyOf(connect.Key)))
        )
            workTracker.Remove(connect.Key, failed);
        return workTracker.Get(connect.Key);
    }

    private async Task QueryWorkersAsync(
        KubeObject live,
        KafkaConnect connect,
        KubeObject workers,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var api = connects.For(connect.Key);
        await connectors.ReconcileAsync(connect.Key, api, observed, cancellationToken);
        // The plugins change with the image and the configuration of the workers.
        var revision = workers.At("status", "updateRevision")?.GetString() ?? "";
        if (
            ConnectStatus.AreRolledOut(connect, workers)
            && (!_plugins.TryGetValue(live.Uid, out var cached) || cached.Revision != revision)
        )
            _plugins[live.Uid] = (revision, await api.DescribePluginsAsync(cancellationToken));
    }
}
