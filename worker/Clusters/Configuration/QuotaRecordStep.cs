namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>Records the quotas that a change removes, while the previous spec still shows whose they are.</summary>
internal sealed class QuotaRecordStep(QuotaWriter writer) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken) =>
        QuotaWriter.LacksRecord(run, run.Live)
        && run.Nodes.Roles[^1].Ready > 0
        && await writer.RecordRemovalsAsync(run, run.Observed, cancellationToken)
            ? new ClusterStepResult.Replan()
            : new ClusterStepResult.Continue();
}
