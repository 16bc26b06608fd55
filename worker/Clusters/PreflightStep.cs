namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// Fails a change whose generated objects do not pass the <see cref="WritePreflight"/> or need an approval.
/// </summary>
internal sealed class PreflightStep(ObjectWriter writer, ClusterLossGuard losses) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        await writer.Preflight.CheckAsync(run, run.Change?.Effects ?? [], cancellationToken);
        await losses.RequireAsync(run, cancellationToken);
        return new ClusterStepResult.Continue();
    }
}
