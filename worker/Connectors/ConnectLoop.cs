using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>
/// Keeps the status of every KafkaConnect and its connectors up to date. Only the worker that owns a KafkaConnect
/// writes these statuses. It queries the Connect workers once for all their connectors.
/// </summary>
internal sealed class ConnectLoop(
    WorkTracker workTracker,
    IConnectApiProvider connects,
    ConnectorMonitor connectors,
    StatusWriter status,
    ILogger<ConnectLoop> logger
) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("update the status of", ResourceKinds.Connects) { Interval = TimeSpan.FromSeconds(5) };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, observed) = (item.Live, item.Observed);
        var installed = item.State<InstalledPlugins>();
        if (ResourceJson.TryRead<KafkaConnect>(live.Json) is not { } connect)
            return LoopResult.Done;
        try
        {
            if (
                observed.Find(ConnectRenderer.StatefulSetKeyOf(connect.Key)) is { } workers
                && workers.Status.ReadyReplicas > 0
            )
                await QueryWorkersAsync(installed, connect, workers, observed, cancellationToken);
            else
                await connectors.ReportOutageAsync(
                    connect.Key,
                    $"{connect.Key} has no ready worker",
                    observed,
                    cancellationToken
                );
        }
        catch (ServerApiException exception)
        {
            logger.ConnectorQueryFailed(exception, connect.Key);
        }

        var work = GetCurrentWork(connect, observed);
        var next = ConnectStatus.Of(live, connect, observed, work, installed.Plugins, status.Now);
        await status.WriteIfUnchangedAsync(live, next, cancellationToken);
        return LoopResult.Done;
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
        InstalledPlugins installed,
        KafkaConnect connect,
        KubeObject workers,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var api = connects.For(connect.Key);
        await connectors.ReconcileAsync(connect.Key, api, observed, cancellationToken);
        // The plugins change with the image and the configuration of the workers.
        var revision = workers.Status.UpdateRevision ?? "";
        if (ConnectStatus.AreRolledOut(connect, workers) && installed.Revision != revision)
            (installed.Revision, installed.Plugins) = (revision, await api.DescribePluginsAsync(cancellationToken));
    }

    private sealed class InstalledPlugins
    {
        /// <summary>The template revision for which the Connect workers reported the plugins.</summary>
        public string? Revision { get; set; }

        public ImmutableArray<ConnectorPlugin>? Plugins { get; set; }
    }
}
