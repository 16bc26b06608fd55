using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>
/// Keeps an old request from writing a configuration that can lose data into a ConfigMap. Git may have reverted it, and
/// any broker that starts would load it.
/// </summary>
internal sealed class RecentRequestStep(WriteGate gate) : IClusterStep
{
    private static readonly string[] ConfigPaths = ["spec.config", "spec.tieredStorage"];

    public Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var writes = run.Change?.Effects.OfType<Effect.ApplyObject>() ?? [];
        if (
            run.MayLoseData
            && run.Request.Deltas.Any(delta =>
                ConfigPaths.Any(path => delta.Path.StartsWith(path, StringComparison.Ordinal))
            )
            && writes.Any(write => write.Desired.Key.Type == ResourceType.ConfigMaps)
        )
            gate.RequireRecentRequest();
        return Task.FromResult<ClusterStepResult>(new ClusterStepResult.Continue());
    }
}
