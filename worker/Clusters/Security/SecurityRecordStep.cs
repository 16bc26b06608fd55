using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Worker.Clusters.Security;

/// <summary>
/// Records the first phase of a security change while the previous spec is still known. It also turns a reverted change
/// around, because the nodes of its current phase may never become ready.
/// </summary>
internal sealed class SecurityRecordStep(SecurityWriter writer) : IClusterStep
{
    public Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken) =>
        run.FindEffect<ClusterEffect.ConvertSecurity>()?.Conversion switch
        {
            { IsStored: false } first => writer.EnterAsync(run, first.Record, cancellationToken),
            { TurnsBack: true } reverted => writer.AdvanceAsync(run, reverted, cancellationToken),
            _ => Task.FromResult<ClusterStepResult>(new ClusterStepResult.Continue()),
        };
}
