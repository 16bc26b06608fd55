using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters.Volumes;

/// <summary>Performs the last part of an automatic rebalance: the moves within each broker. Thread-safe.</summary>
internal sealed class VolumeBalancer(LogDirMover mover, PauseGate pauses)
{
    /// <returns>Null if no move is left.</returns>
    /// <exception cref="ServerApiException">A request to Kafka failed.</exception>
    public async Task<ClusterStepResult?> AdvanceAsync(
        ClusterRun run,
        ImmutableSortedDictionary<int, LogDirPlan> plans,
        TrackedOperation operation,
        CancellationToken cancellationToken
    )
    {
        if (plans.IsEmpty)
        {
            await mover.FinishAsync(run, cancellationToken);
            return null;
        }
        var remaining = plans.Values.Sum(plan => plan.Remaining.Count());
        var total = Math.Max(run.LogDirs.Total, remaining);
        var since = run.LogDirs.IsThrottled ? run.ChangeStart : (DateTimeOffset?)null;
        var next = new PausableStep("rebalance", since, total - remaining, total, _ => Task.FromResult(false));
        if (plans.Values.Any(plan => plan.Copying.IsEmpty))
        {
            if (await pauses.CheckAsync(run, next, cancellationToken) is { } pause)
                return pause;
            await operation.StartAsync(cancellationToken);
        }

        var reason = operation.Record.Action?.Reason;
        return await mover.AdvanceAsync(run, $"balance the volumes, because {reason}", plans, cancellationToken);
    }
}
