using GitOpsKafka.Controllers.LogLevels;

namespace GitOpsKafka.Controllers.Clusters.Nodes;

/// <summary>Marks the pods whose log levels are about to change.</summary>
internal sealed class LogLevelMarkStep(LogLevelRecorder recorder) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        await recorder.BeginAsync(snapshot.Change, cancellationToken);
        return new ClusterStepResult.Continue(snapshot);
    }
}
