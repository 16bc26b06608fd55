using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>
/// Elects the preferred leaders when the nodes of a cluster have settled after a rolling restart. This is best effort:
/// brokers do the same every five minutes (<c>auto.leader.rebalance.enable</c>), so a failed election does not fail the
/// change.
/// </summary>
internal sealed class LeaderElectionStep(
    ClusterReader observer,
    IKafkaAdminProvider kafka,
    CatchUpReporter catchUpReporter,
    TimeProvider time,
    ILogger<LeaderElectionStep> logger
) : IClusterStep
{
    /// <summary>
    /// How long to wait for replicas to catch up. A slower replica becomes the leader later, in the brokers' own
    /// election.
    /// </summary>
    private static readonly TimeSpan MaxCatchUpWait = TimeSpan.FromMinutes(1);

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        // A paused rolling restart will move the leaders again, so wait until it ends.
        if (
            run.FindEffect<ClusterEffect.RestartNodes>() is not null
            || run.IsLeaderElectionDone
            || !(run.HasRestartedNodes || IsResumed(run))
        )
            return new ClusterStepResult.Continue();
        if (
            await observer.ObserveHealthAsync(run.Cluster, run.Observed, cancellationToken)
            is Observed<KafkaHealthView>.Known health
        )
        {
            var candidates = NonPreferredLeaders.Of(health.Value);
            run.SettledAt ??= time.GetTimestamp();
            if (
                !candidates.Lagging.IsEmpty
                && time.GetElapsedTime(run.SettledAt.Value) < Min(MaxCatchUpWait, run.ProgressTimeout / 2)
            )
                return await WaitAsync(run, health.Value, cancellationToken);
            if (!candidates.Electable.IsEmpty)
                await ElectAsync(run, candidates, cancellationToken);
        }

        run.IsLeaderElectionDone = true;
        return new ClusterStepResult.Continue();
    }

    private async Task<ClusterStepResult> WaitAsync(
        ClusterRun run,
        KafkaHealthView health,
        CancellationToken cancellationToken
    )
    {
        var wait = await catchUpReporter.ReportAsync(
            run,
            RollingRestartAction.Wait.WithReplicaProgress(
                "replicas to catch up before they lead again",
                health.Partitions
            ),
            health,
            run.Restarts.UntilEndOfPhase,
            cancellationToken
        );
        return new ClusterStepResult.Wait(wait.Reason) { Progress = wait.Progress };
    }

    private async Task ElectAsync(ClusterRun run, NonPreferredLeaders candidates, CancellationToken cancellationToken)
    {
        try
        {
            var errors = await kafka
                .For(run.Cluster.Key)
                .ElectPreferredLeadersAsync(candidates.Electable, cancellationToken);
            if (errors.Length < candidates.Electable.Length)
                run.CompletedSteps.Add(
                    "elect the preferred leaders of "
                        + $"{Print.Count(candidates.Electable.Length - errors.Length, "partition")}"
                );
        }
        catch (ServerApiException exception)
        {
            logger.LeaderElectionFailed(exception, run.Cluster.Key);
        }
    }

    /// <summary>
    /// Returns whether an earlier run applied the whole change. That run may have been interrupted before this step.
    /// </summary>
    private static bool IsResumed(ClusterRun run) =>
        run.CompletedSteps.Count == 0
        && run.Request.Operation != ChangeOperation.Create
        && run.IsLastWriterOf(run.Live);

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;
}
