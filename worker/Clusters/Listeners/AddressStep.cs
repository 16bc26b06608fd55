using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Worker.Clusters.Listeners;

/// <summary>Delays restarts and the moves to new brokers until clients can reach every broker.</summary>
internal sealed class AddressStep : IClusterStep
{
    public Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken) =>
        Task.FromResult<ClusterStepResult>(
            FindWait(run) is { } reason ? new ClusterStepResult.Wait(reason) : new ClusterStepResult.Continue()
        );

    private static string? FindWait(ClusterRun run)
    {
        var restarts = run.FindEffect<ClusterEffect.RestartNodes>()?.Pods ?? [];
        var isScaling = run.FindEffect<ClusterEffect.MovePartitions>() is { Scaling: not null };

        // The restart of a node that is down may repair it, and comes before all others.
        var repairs = run.Nodes.Nodes.Any(node => node.Pod.IsDownOrNeverStarted && restarts.Contains(node.Pod.Name));
        return (restarts.IsEmpty && !isScaling) || repairs
            ? null
            : UnusableAddresses.Find(run.Cluster, run.Nodes, isScaling, run.Observed);
    }
}
