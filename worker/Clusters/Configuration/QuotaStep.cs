namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>Sets <c>spec.quotas</c>. It delays no later step, which may be what makes Kafka respond.</summary>
internal sealed class QuotaStep(QuotaWriter writer) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.AreQuotasSet || !QuotaWriter.HasWork(run, run.Change))
            return new ClusterStepResult.Continue();
        var waitingFor =
            run.Nodes.Roles[^1].Ready == 0 ? "a broker to accept the quotas" : await WriteAsync(run, cancellationToken);
        if (waitingFor is null)
        {
            run.AreQuotasSet = true;
            return new ClusterStepResult.Replan();
        }

        run.RepairWaits.Add(waitingFor);
        return new ClusterStepResult.Continue();
    }

    private async Task<string?> WriteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        try
        {
            return await writer.WriteAsync(run, run.Observed, cancellationToken);
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            // Failing the change would stop its drains and restarts, and a restart may repair a broken authorizer.
            return $"Kafka to accept spec.quotas ({rejection.Message})";
        }
    }
}
