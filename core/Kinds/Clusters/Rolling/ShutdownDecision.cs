using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// Decides whether given pods may be deleted now. The class determines what a user can delay. The safety checks
/// follow from the state of the nodes, so an operation cannot omit one. Pure.
/// </summary>
public static class ShutdownDecision
{
    /// <returns>A restart of all the pods, a wait, or the need for Kafka's health.</returns>
    public static RollingRestartAction Of(EffectClass effect, ImmutableArray<PodView> pods, RollingRestartState state)
    {
        ImmutableArray<string> names = [.. pods.Select(pod => pod.Name)];
        var allowed = new RollingRestartAction.Restart(pods);
        if (EffectGate.Decide(effect, state.Facts, names) is { } denial)
            return new RollingRestartAction.Wait(denial.WaitingFor);
        if (pods.All(pod => IsStopped(pod) && !state.Shutdown.LosesVolumes(pod.Name)))
            return allowed;

        // A repair must not wait until all other nodes are ready, so it has checks of its own.
        if (names is [var only] && state.Shutdown.LosesVolumes(only))
        {
            if (state.Health is null)
                return new RollingRestartAction.QueryHealth();
            if (state.Shutdown.FindObstacle(only, state.Health) is { } obstacle)
                return new RollingRestartAction.Wait(obstacle);
            return allowed;
        }

        var next = RollingRestartDecision.Next(state with { Order = names, Facts = GateFacts.None });
        return next is RollingRestartAction.Restart part && part.Pods.Length < pods.Length
            ? new RollingRestartAction.Wait($"the cluster to tolerate a restart of {string.Join(", ", names)} together")
            : next;
    }

    private static bool IsStopped(PodView pod) =>
        pod is { IsDownOrNeverStarted: true } or { VolumeReport: not null } or { NodeName: null, IsReady: false };
}
