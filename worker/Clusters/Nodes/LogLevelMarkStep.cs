using GitOpsKafka.Worker.LogLevels;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>Marks the pods whose log levels are about to change.</summary>
internal sealed class LogLevelMarkStep(LogLevelRecorder recorder) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken) =>
        await recorder.BeginAsync(run.Live, run.Change, cancellationToken)
            ? new ClusterStepResult.Replan()
            : new ClusterStepResult.Continue();
}
