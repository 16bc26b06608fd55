using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Worker.Connectors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Keeps the Secret of a mirror current, restarts its failed connectors, and reports their state, the lag and the gaps.
/// Each mirror has its own instance. Not thread-safe.
/// </summary>
internal sealed class MirrorMonitor(
    MirrorSecretWriter secrets,
    MirrorProgressReader progress,
    MirrorRetentionWatch retention,
    MirrorGapTracker gaps,
    IConnectApiProvider connects,
    ConnectorMonitor connectors,
    UncachedObserver observer,
    StatusWriter writer,
    TimeProvider time,
    ILogger<MirrorMonitor> logger
)
{
    private readonly MessageDeduplicator _failures = new(time);
    private readonly MessageDeduplicator _unknownFailures = new(time);

    public async Task ReconcileAsync(KubeObject live, ObservedState cached, CancellationToken cancellationToken)
    {
        if (ResourceJson.TryRead<KafkaMirror>(live.Json) is not { } mirror)
            return;
        try
        {
            var secret = await secrets.WriteAsync(mirror, cancellationToken);
            // An error keeps the previous Secret, so the previous description still applies.
            var connection = (secret as Observed<MirrorConnection>.Known)?.Value ?? mirror.Status?.Connection;
            var error = (secret as Observed<MirrorConnection>.Unknown)?.Reason;

            // A user compares status.checkedAt with the time of the last record, so it must precede every read.
            var checkedAt = time.GetUtcNow();
            var observed = connection is null
                ? new Observed<MirrorProgress>.Unknown(error!)
                : await ReadProgressAsync(mirror, connection, cached, cancellationToken);
            var reading = (observed as Observed<MirrorProgress>.Known)?.Value.Reading;
            var (found, doubt) = await gaps.UpdateAsync(mirror, reading, cancellationToken);

            // Reading the lag can take long, and a change may have written the status in the meantime.
            var latest = await observer.GetLiveAsync(mirror.Key, cancellationToken);
            if (
                latest is not { IsTerminating: false }
                || (latest.Uid, latest.Generation) != (live.Uid, live.Generation)
            )
                return;
            var status = MirrorStatus.Read(latest) with { Connection = connection, ConnectionError = error };
            if (found is not null)
                status = status.WithGaps(found);
            status = await SuperviseAsync(latest, mirror with { Status = status }, cached, cancellationToken);
            await writer.WriteIfUnchangedAsync(
                latest,
                status.WithProgress(latest, observed, checkedAt, doubt),
                cancellationToken
            );
            _failures.Clear(live);
        }
        catch (KubernetesApiException failure)
        {
            if (_failures.IsNew(live, failure.Message))
                logger.StatusUpdateFailed(failure, $"{mirror.Key}");
            if (!failure.IsConflict)
                await ReportUnknownAsync(live, failure.Message, cancellationToken);
        }
    }

    private async Task<Observed<MirrorProgress>> ReadProgressAsync(
        KafkaMirror mirror,
        MirrorConnection connection,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var observed = await progress.ReadAsync(mirror, connection, cancellationToken);
        return observed is Observed<MirrorProgress>.Known known
            ? new Observed<MirrorProgress>.Known(
                await retention.AddAsync(mirror, connection, known.Value, cached, cancellationToken)
            )
            : observed;
    }

    /// <summary>Replaces the lag of an earlier check, on which a user could otherwise base a cutover.</summary>
    private async Task ReportUnknownAsync(KubeObject live, string cause, CancellationToken cancellationToken)
    {
        var unknown = new Observed<MirrorProgress>.Unknown($"failed to check the mirror: {cause}");
        try
        {
            var status = MirrorStatus.Read(live).WithProgress(live, unknown, time.GetUtcNow());
            await writer.WriteIfUnchangedAsync(live, status, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            if (_unknownFailures.IsNew(live, failure.Message))
                logger.StatusUpdateFailed(failure, $"{ResourceKinds.ResourceOf(live.Key)}");
        }
    }

    /// <summary>
    /// Returns the status with the state of the connectors. It is unchanged if they differ from the resource, because
    /// the reconciler then requests a change, and during a hold, which only a change may replace.
    /// </summary>
    private async Task<KafkaMirrorStatus> SuperviseAsync(
        KubeObject live,
        KafkaMirror mirror,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var status = mirror.Status!;
        if (status.Connection is not { } connection || Hold.ReportedBy(live) is not null)
            return status;
        try
        {
            var api = connects.For(mirror.ConnectKey);
            var views = await api.DescribeConnectorsAsync(cancellationToken);
            var desired = MirrorConnectors.Of(mirror, connection);
            if (!MirrorConnectors.AreApplied(desired, views))
                return status;
            var (restarts, isRestarted) = (0, false);
            foreach (var connector in desired)
            {
                var view = views[connector.ConnectorName];
                var allowed = ConnectorMonitor.WithAllowedRestarts(live, connector, cached);
                var result = await connectors.RestartIfDueAsync(live, allowed, view, api, cancellationToken);
                restarts = Math.Max(restarts, result.Restarts);
                isRestarted |= result.IsRestarted;
            }

            var next = status.WithConnectors(live, views, restarts, isRestarted, time.GetUtcNow());
            return ApplyRejection.WouldBeHiddenBy(next, live) ? status : next;
        }
        catch (ServerApiException failure)
        {
            logger.ConnectorQueryFailed(failure, mirror.ConnectKey);
            return status.WithOutage(live, failure.Message, time.GetUtcNow());
        }
    }
}
