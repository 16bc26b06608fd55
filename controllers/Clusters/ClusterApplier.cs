using GitOpsKafka.Controllers.Clusters.Configuration;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>
/// Reconciles a KafkaCluster. Each pass observes the cluster again and executes the first step that has work to do,
/// until no step has any. The applier can therefore be killed and restarted at any point.
/// </summary>
internal sealed class ClusterApplier(
    ClusterPlanner planner,
    IEnumerable<IClusterStep> steps,
    ProgressDeadlineFactory deadlines,
    OutcomeReporter reporter,
    PendingSettingsWriter pendingSettings
) : IApplier
{
    private readonly IClusterStep[] _steps = [.. steps];

    public string Kind => KafkaCluster.KindName;

    public async Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var run = new ClusterRun(request, desired, deadlines.Start(DeadlinePerNode(desired)));
        while (true)
        {
            run.Deadline.BeginObservation();
            var snapshot = await planner.ObserveAsync(run, stoppingToken);
            run.IsFinalizing &= snapshot.FindEffect<ClusterEffect.Finalize>() is not null;
            if (UnmanagedResources.IsSuperseded(desired, snapshot.Observed) && run.CanBeSuperseded)
                return new Outcome.Superseded(0);
            // A blocked rebalance counts as retried. After its annotation is removed, no further change is requested
            // that could clear the failure.
            if (snapshot.Change is { Blocked: { } blocked } change)
                return new Outcome.Failed(
                    blocked.Code,
                    blocked.Explanation,
                    IsRetried: blocked.Code == TerminatingResources.Code
                        || change.Effects is [ClusterEffect.MovePartitions { Scaling: null }]
                );
            switch (await ExecuteStepsAsync(run, snapshot, stoppingToken))
            {
                case ClusterStepResult.Continue completed:
                    return run.Complete(completed.Snapshot.Observed);
                case ClusterStepResult.Wait wait:
                    var waitingFor =
                        run.MinIsrWaitReason is { } minIsrWait && minIsrWait != wait.Reason
                            ? $"{wait.Reason}, and for {minIsrWait}"
                            : wait.Reason;
                    reporter.ReportWaiting(run, waitingFor);
                    if (wait.IsIntentional)
                        run.Deadline.Renew();
                    run.Deadline.IsSuspended = snapshot.Nodes.Nodes.Any(node => node.Pod.IsStarting);
                    if (
                        !await run.Deadline.WaitAsync(
                            $"{PodFingerprint(snapshot.Nodes)} {wait.Progress}",
                            stoppingToken
                        )
                    )
                        return await TimeOutAsync(run, snapshot, waitingFor, stoppingToken);
                    break;
            }

            if (supersededToken.IsCancellationRequested && run.CanBeSuperseded)
                return new Outcome.Superseded(0);
        }
    }

    private async Task<Outcome> TimeOutAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        string waitingFor,
        CancellationToken cancellationToken
    )
    {
        if (run.AreSettingsPending)
            await pendingSettings.SetAsync(run, snapshot, isPending: true, cancellationToken);
        var message = $"no progress for {run.Deadline.Timeout} while waiting for {waitingFor}";
        return new Outcome.Failed("DeadlineExceeded", message, IsRetried: true);
    }

    private async Task<ClusterStepResult> ExecuteStepsAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        ClusterStepResult? paused = null;
        foreach (var step in _steps)
        {
            switch (await step.ExecuteAsync(run, snapshot, cancellationToken))
            {
                case ClusterStepResult.Continue next:
                    snapshot = next.Snapshot;
                    break;
                // Pausing restarts must not pause the later steps.
                case ClusterStepResult.Wait { IsIntentional: true } wait:
                    paused = wait;
                    break;
                case ClusterStepResult.Wait when paused is not null:
                    return paused;
                case var result:
                    return result;
            }
        }

        return paused
            ?? (
                run.MinIsrWaitReason is { } minIsrWait
                    ? new ClusterStepResult.Wait(minIsrWait)
                    : new ClusterStepResult.Continue(snapshot)
            );
    }

    private static string PodFingerprint(ClusterNodes nodes) =>
        string.Join(' ', nodes.Nodes.Select(node => $"{node.Pod.Uid}:{node.Pod.IsReady}:{node.Pod.IsTerminating}"));

    private static TimeSpan DeadlinePerNode(DesiredResource desired) =>
        DurationText.Parse(((KafkaCluster)desired.Value).Spec.Rolling.DeadlinePerNode);
}
