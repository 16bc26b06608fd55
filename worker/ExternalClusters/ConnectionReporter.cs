namespace GitOpsKafka.Worker.ExternalClusters;

/// <summary>Writes the status of an external server, and reports each change of its connection. Thread-safe.</summary>
internal sealed class ConnectionReporter(
    StatusWriter status,
    KubernetesEventRecorder events,
    ILogger<ConnectionReporter> logger
)
{
    public DateTimeOffset Now => status.Now;

    /// <summary>
    /// Writes nothing if the resource has changed since the check. The next check then follows promptly.
    /// </summary>
    public async Task ReportAsync<TStatus>(KubeObject live, TStatus next, CancellationToken cancellationToken)
        where TStatus : ResourceStatus
    {
        try
        {
            // The precondition keeps an outdated cache from replacing the pinned ID of a cluster.
            if (await status.WriteIfUnchangedAsync(live, next, cancellationToken))
                await ReportTransitionAsync(live, next.Conditions.First(IsReady), cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            logger.StatusUpdateFailed(failure, live.ToString());
        }
    }

    private static bool IsReady(Condition condition) => condition.Type == "Ready";

    private async Task ReportTransitionAsync(KubeObject live, Condition ready, CancellationToken cancellationToken)
    {
        var previous = Conditions.Of(live);
        if (previous.Find(IsReady)?.Reason == ready.Reason)
            return;

        var isFailing = ready.Status == "False";
        var level = isFailing ? LogLevel.Warning : LogLevel.Information;
        var key = ResourceKinds.ResourceOf(live.Key);
        logger.ConnectionChanged(level, key, ready.Reason, ready.Message);
        await events.RecordAsync(live, ready.Reason, ready.Message, isWarning: isFailing, cancellationToken);
    }
}
