using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Clusters.Configuration;

/// <summary>
/// Keeps an old request from writing a configuration that can lose data into a ConfigMap. Git may have reverted it, and
/// any broker that starts would load it.
/// </summary>
internal sealed class RecentRequestStep(DeletionGate gate) : IClusterStep
{
    private static readonly string[] ConfigPaths = ["spec.config", "spec.tieredStorage"];

    public Task<ClusterStepResult> ExecuteAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        var writes = snapshot.Change?.Effects.OfType<Effect.ApplyObject>().ToList() ?? [];
        if (
            run.MayLoseData
            && run.Request.Deltas.Any(delta =>
                ConfigPaths.Any(path => delta.Path.StartsWith(path, StringComparison.Ordinal))
            )
            && writes.Exists(write => write.Desired.Key.Type == ResourceType.ConfigMaps)
        )
        {
            gate.RequireRecentRequest();
            gate.RequireForBrokerSettings(writes.SelectMany(write => ChangedKeys(write.Desired, snapshot.Observed)));
        }

        return Task.FromResult<ClusterStepResult>(new ClusterStepResult.Continue(snapshot));
    }

    /// <summary>A long change writes its ConfigMaps again, which must not wait if the retention stays.</summary>
    private static IEnumerable<string> ChangedKeys(KubeObject desired, ObservedState observed)
    {
        if (desired.Key.Type != ResourceType.ConfigMaps || observed.Find(desired.Key) is not { } live)
            return [];
        var lines = LinesOf(desired).ToHashSet(StringComparer.Ordinal);
        lines.SymmetricExceptWith(LinesOf(live));
        return lines.Select(line => line.Split('=')[0]);
    }

    private static IEnumerable<string> LinesOf(KubeObject configMap) =>
        configMap.At("data")?.EnumerateObject().SelectMany(entry => entry.Value.ToString().Split('\n')) ?? [];
}
