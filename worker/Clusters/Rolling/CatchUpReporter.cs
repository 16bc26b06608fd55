using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>
/// Reports the progress of the replicas that a rolling restart waits for, in the status and in the audit log.
/// Thread-safe.
/// </summary>
internal sealed class CatchUpReporter(IKafkaAdminProvider kafka, OutcomeReporter reporter, TimeProvider time)
{
    /// <param name="restarted">The number of restarted nodes, out of <see cref="RestartCount.Total"/>.</param>
    /// <returns>The wait with the progress of the replicas added.</returns>
    public async Task<RollingRestartAction.Wait> ReportAsync(
        ClusterRun run,
        RollingRestartAction.Wait wait,
        KafkaHealthView health,
        int restarted,
        CancellationToken cancellationToken
    )
    {
        if (
            reporter.IsReportDue(run)
            && await run.CatchUp.MeasureAsync(kafka.For(run.Cluster.Key), health, time, cancellationToken)
                is { } copying
        )
        {
            var progress = run.ProgressOf("wait for replicas to catch up", restarted, run.Restarts.Total);
            await reporter.ReportCopyProgressAsync(progress with { Copying = copying }, cancellationToken);
        }

        return run.CatchUp.AddProgressTo(wait);
    }
}
