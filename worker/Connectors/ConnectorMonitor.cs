using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>
/// Reports the state of each connector's tasks, and restarts failed connectors and tasks if the manifest enables that.
/// The first restart is immediate, and later ones use exponential backoff. Not thread-safe for the connectors of one
/// KafkaConnect.
/// </summary>
internal sealed class ConnectorMonitor(StatusWriter status, TimeProvider time, ILogger<ConnectorMonitor> logger)
{
    private static readonly Backoff Backoff = new(TimeSpan.FromMinutes(1), TimeSpan.FromHours(1));

    private readonly LoopStatusWriter _writer = new(status, time, logger);

    private readonly MessageDeduplicator _restartFailures = new(time);

    /// <param name="connect">The KafkaConnect whose connectors are reconciled.</param>
    /// <exception cref="ServerApiException">The request to the Connect workers failed.</exception>
    public async Task ReconcileAsync(
        ResourceKey connect,
        IConnectApi api,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var connectors = FindConnectors(connect, observed).ToList();
        if (connectors.Count == 0)
            return;
        ImmutableSortedDictionary<string, ConnectorView> views;
        try
        {
            views = await api.DescribeConnectorsAsync(cancellationToken);
        }
        catch (ServerApiException failure)
        {
            await ReportOutageAsync(connect, failure.Message, observed, cancellationToken);
            throw;
        }

        var isObserved = ServerPolicy.Of(connect, observed).IsReadOnly;
        foreach (var (live, connector) in connectors)
        {
            // The reconciler requests a change for a connector that differs from its resource. Only the change that
            // ends a hold may replace the hold in the status.
            var view = views.GetValueOrDefault(connector.ConnectorName);
            var awaitsWrite =
                !isObserved
                && (
                    OffsetRequests.IsAwaited(live, observed)
                    || (view is not null && ConnectorConfig.MayHideChange(live, connector, view))
                );
            var awaitsChange = awaitsWrite || Hold.ReportedBy(live) is not null;
            if (view is not null && ConnectorConfig.IsApplied(connector, view) && !awaitsChange)
                await ReconcileAsync(
                    live,
                    WithAllowedRestarts(live, connector, observed, isObserved),
                    view,
                    OffsetRequests.FindRecord(connector, observed),
                    api,
                    cancellationToken
                );
            else if (UnconfirmedStatus.End(live, time.GetUtcNow()) is { } confirmed)
                await _writer.TryWriteIfUnchangedAsync(live, confirmed, cancellationToken);
            else if (isObserved && ObservedConnectors.Refresh(live, connector, view, time.GetUtcNow()) is { } refreshed)
                await _writer.TryWriteIfUnchangedAsync(live, refreshed, cancellationToken);
            else if (ConnectorOutages.After(live, connector, view, time.GetUtcNow()) is { } recovered)
                await _writer.TryWriteIfUnchangedAsync(live, recovered, cancellationToken);
        }
    }

    /// <summary>Reports that the state of the connectors of a Connect cluster is unknown.</summary>
    public async Task ReportOutageAsync(
        ResourceKey connect,
        string cause,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        foreach (var (live, connector) in FindConnectors(connect, observed))
        {
            if (ConnectorOutages.During(live, connector, cause, time.GetUtcNow()) is { } unknown)
                await _writer.TryWriteIfUnchangedAsync(live, unknown, cancellationToken);
            // An observed connector that differs from its manifest is Ready without a state.
            else if (UnconfirmedStatus.Begin(live, connect, time.GetUtcNow()) is { } unconfirmed)
                await _writer.TryWriteIfUnchangedAsync(live, unconfirmed, cancellationToken);
        }
    }

    /// <summary>Restarts a failed connector if its manifest allows that and the backoff has passed.</summary>
    /// <param name="live">The resource whose Ready condition reports the connector.</param>
    /// <returns>The consecutive restarts including this one, whether restarts are allowed, and whether one ran.</returns>
    public async Task<(int Restarts, bool WillRestart, bool IsRestarted)> RestartIfDueAsync(
        KubeObject live,
        KafkaConnector connector,
        ConnectorView view,
        IConnectApi api,
        CancellationToken cancellationToken
    )
    {
        using var writes = WriteScope.Begin(ResourceKinds.ResourceOf(live.Key));
        var restarts = view.IsSettled && TimeSinceTransition(live) > Backoff.Max ? 0 : connector.Status?.Restarts ?? 0;
        var willRestart =
            connector.Spec.AutoRestart is { } autoRestart && restarts < (autoRestart.MaxRestarts ?? int.MaxValue);
        var isRestarted =
            view.Failure is not null
            && willRestart
            && (restarts == 0 || TimeSinceTransition(live) > Backoff.Delay(restarts - 1))
            && await RestartAsync(connector, restarts + 1, api, cancellationToken);
        return (isRestarted ? restarts + 1 : restarts, willRestart, isRestarted);
    }

    /// <summary>Returns the readable connectors that may use a Connect cluster.</summary>
    private static IEnumerable<(KubeObject Live, KafkaConnector Connector)> FindConnectors(
        ResourceKey connect,
        ObservedState observed
    )
    {
        var policy = ServerPolicy.Of(connect, observed);
        foreach (var live in observed.OfType(ResourceKinds.Connectors).Values)
        {
            if (
                !live.IsTerminating
                && ResourceKinds.ParentOf(live) == connect
                && ResourceJson.TryRead<KafkaConnector>(live.Json) is { } connector
                && policy.Admits(connector, observed)
            )
                yield return (live, connector);
        }
    }

    private async Task ReconcileAsync(
        KubeObject live,
        KafkaConnector connector,
        ConnectorView view,
        KafkaOperation? offsets,
        IConnectApi api,
        CancellationToken cancellationToken
    )
    {
        var (restarts, willRestart, isRestarted) = await RestartIfDueAsync(
            live,
            connector,
            view,
            api,
            cancellationToken
        );
        var next = isRestarted
            ? ConnectorStatus.Restarted(live, view, restarts, time.GetUtcNow())
            : ConnectorStatus.FromView(live, view, restarts, willRestart, time.GetUtcNow(), offsets);
        if (ApplyRejection.WouldBeHiddenBy(next, live))
            return;
        // The next pass repeats a write that fails or is outdated, but it could not count the restart.
        if (isRestarted)
            await _writer.TryUpdateAsync(
                live,
                current => ConnectorStatus.Restarted(current, view, restarts, time.GetUtcNow()),
                cancellationToken
            );
        else
            await _writer.TryWriteIfUnchangedAsync(live, next, cancellationToken);
    }

    /// <returns>
    /// False if the Connect workers did not accept the restart. The other connectors must not wait for it.
    /// </returns>
    private async Task<bool> RestartAsync(
        KafkaConnector connector,
        int restarts,
        IConnectApi api,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await api.RestartFailedAsync(connector.ConnectorName, cancellationToken);
            _restartFailures.Clear(ResourceKinds.ObjectOf(connector.Key));
            logger.ConnectorRestarted(connector.Key, restarts);
            return true;
        }
        catch (ServerApiException exception)
        {
            if (_restartFailures.IsNew(ResourceKinds.ObjectOf(connector.Key), exception.Message))
                logger.ConnectorRestartFailed(exception, connector.Key);
            return false;
        }
    }

    /// <summary>
    /// Returns the time since the connector started running, stopped running, or failed again after a restart.
    /// </summary>
    private TimeSpan TimeSinceTransition(KubeObject live) =>
        time.GetUtcNow() - (live.ConditionSince("Ready") ?? DateTimeOffset.MinValue);

    /// <summary>A restart is a write, which the mode Observe and a suspension exclude.</summary>
    public static KafkaConnector WithAllowedRestarts(
        KubeObject live,
        KafkaConnector connector,
        ObservedState observed,
        bool isObserved = false
    ) =>
        connector.Spec.AutoRestart is not null && (isObserved || Suspension.Find(live, observed) is not null)
            ? connector with
            {
                Spec = connector.Spec with { AutoRestart = null },
            }
            : connector;
}
