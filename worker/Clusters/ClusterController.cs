using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Worker.Clusters.Automation;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Clusters.Teardowns;
using ResourceHealth = GitOpsKafka.Core.Status.Health;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// Reconciles a KafkaCluster. Each pass observes the cluster again and executes the first step that has work to do,
/// until no step has any. The change can therefore be killed and restarted at any point.
/// </summary>
internal sealed class ClusterController(
    ClusterPlanner planner,
    IEnumerable<IClusterStep> steps,
    ObjectWriter writer,
    TeardownProgress teardowns,
    OutcomeReporter reporter,
    StatusWriter status,
    PauseGate pauses,
    ClusterOperations operations,
    ActionResultRecorder actionResults
) : IKindController
{
    /// <summary>Conflicts in more passes than this are not races, so the worker stops repeating the pass immediately.</summary>
    private const int MaxConflicts = 5;

    public string Kind => KafkaCluster.KindName;

    public ChangeRun CreateRun(RunContext context, DesiredResource desired) => new ClusterRun(context, desired);

    public async Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var clusterRun = (ClusterRun)run;
        try
        {
            var result = await TakeStepAsync(clusterRun, cancellationToken);
            clusterRun.Conflicts = 0;
            return result;
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict && clusterRun.Conflicts < MaxConflicts)
        {
            // A person or a loop has written a record or the cluster, so the next pass decides from the new version.
            clusterRun.Conflicts++;
            return new StepResult.Replan();
        }
    }

    /// <summary>Deletes the resource and follows its teardown, which <see cref="TeardownLoop"/> performs.</summary>
    public async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        await writer.DeleteResourceAsync(run, cancellationToken);
        return await teardowns.CheckAsync(run, cancellationToken);
    }

    /// <summary>
    /// Records the wait for <see cref="ClusterStatusLoop"/>, which writes the status. If the run gives up, it also
    /// records that the dynamic configuration is pending, so that the retry applies it.
    /// </summary>
    public async Task ReportAsync(Run run, ResourceHealth health, CancellationToken cancellationToken)
    {
        if (run is not ClusterRun { LastSnapshot: not null } clusterRun)
            return;
        // Without the record, the status of a healthy cluster would not keep the failure that triggers the retry.
        var isUnconfirmed = clusterRun.DeletesRecordsSooner && health.Reason == FailedAttempt.UpdateUnconfirmed;
        if (health is ResourceHealth.Progressing)
            reporter.ReportWaiting(clusterRun, health.Message);
        else if ((clusterRun.AreSettingsPending || isUnconfirmed) && clusterRun.Live is { } live)
            await status.WriteRecordAsync(live, PendingSettings.Field, _ => true, cancellationToken);
    }

    public void RecordOutcome(ChangeRun run, Outcome outcome) => actionResults.RecordOutcome((ClusterRun)run, outcome);

    private async Task<StepResult> TakeStepAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var snapshot = await planner.ObserveAsync(run, cancellationToken);
        var isFirstPass = run.LastSnapshot is null;
        run.LastSnapshot = snapshot;
        if (isFirstPass)
            await pauses.BeginAsync(run, cancellationToken);
        if (await UpdateRecordsAsync(run, cancellationToken))
            return new StepResult.Replan();
        run.IsFinalizing &= snapshot.FindEffect<ClusterEffect.Finalize>() is not null;
        if (IsSuperseded(run) && run.CanBeSuperseded)
            return new Outcome.Superseded(0);
        if (IsRepairComplete(run))
            return run.Complete(snapshot.Observed);

        // A blocked rebalance counts as retried. After its annotation is removed, no further change is requested that
        // could clear the failure.
        if (snapshot.Change is { Blocked: { } blocked } change)
            return new Outcome.Failed(
                blocked,
                isRetried: blocked.Code == TerminatingResources.Code
                    || change.Effects is [ClusterEffect.MovePartitions { Scaling: null }]
            );
        var result = await ExecuteStepsAsync(run, cancellationToken);
        if (
            !IsMoveLeft(snapshot)
            && result is ClusterStepResult.Continue or ClusterStepResult.Wait { IsIntentional: true }
        )
            await pauses.ReleaseAsync(run, cancellationToken);
        if (result is ClusterStepResult.Wait next)
            reporter.ReportPause(run.Request.Resource, next.Reason, next.Remedy);
        return result switch
        {
            ClusterStepResult.Continue => run.Complete(run.Observed),
            ClusterStepResult.Wait wait => ToRequeue(run, snapshot, wait),
            _ => new StepResult.Replan(),
        };
    }

    /// <summary>A scaling must not move data or remove brokers for a number that an autoscaler has replaced.</summary>
    private static bool IsSuperseded(ClusterRun run) =>
        UnmanagedResources.IsSuperseded(run.Desired, run.Observed)
        || (
            run.FindEffect<ClusterEffect.MovePartitions>() is { Scaling: not null }
            && Autoscaling.IsSuperseded(run.Desired, run.Observed)
        );

    /// <summary>If no record can be created, only the requests without one wait.</summary>
    /// <returns>Whether something was written.</returns>
    private async Task<bool> UpdateRecordsAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        run.RecordFailure = null;
        if (run.Live is not { IsTerminating: false } live || !ReadableClusters.Contains(live))
            return false;
        try
        {
            return await operations.UpdateAsync(live, run.Observed, cancellationToken);
        }
        catch (KubernetesApiException rejection)
            when (rejection.IsRejection || (rejection.IsConflict && run.Conflicts >= MaxConflicts))
        {
            run.RecordFailure = rejection.Message;
            return false;
        }
    }

    /// <summary>A repair does not wait for other failed nodes, and does not fail for a blocked commit.</summary>
    private static bool IsRepairComplete(ClusterRun run)
    {
        if (run.Change is { } change)
            return change is { Blocked: not null, HasFixedId: false } && (run.IsRepair || IsDrainComplete(run));
        if (!run.IsRepair)
            return false;
        var unready = run.Nodes.Roles.SelectMany(role => role.Unready).ToList();
        return unready.Count > 0 && !run.RepairedPods.Overlaps(unready);
    }

    private static bool IsDrainComplete(ClusterRun run) =>
        run.Request.Deltas is [var only]
        && only.Path == ClusterRequest.Rebalance.Path
        && ClusterRequest.Rebalance.PendingIn(run.Live, run.Observed) is [];

    private static StepResult.Requeue ToRequeue(ClusterRun run, ClusterSnapshot snapshot, ClusterStepResult.Wait wait)
    {
        var waitingFor = string.Join(", and for ", run.SideWaits.Prepend(wait.Reason).Distinct(StringComparer.Ordinal));
        var deadline = new RolloutDeadline(run.ProgressTimeout)
        {
            IsIntentional = wait.IsIntentional || wait.IsPaused,
            IsSuspended = snapshot.Nodes.Nodes.Any(node => node.Pod.IsStarting),
        };
        return StepResult.Requeue.ForRollout(waitingFor, $"{PodFingerprint(snapshot.Nodes)} {wait.Progress}", deadline);
    }

    private async Task<ClusterStepResult> ExecuteStepsAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        ClusterStepResult? paused = null;
        run.RepairWaits.Clear();
        foreach (var step in steps)
        {
            switch (await step.ExecuteAsync(run, cancellationToken))
            {
                case ClusterStepResult.Continue:
                    break;
                // Pausing restarts must not pause the later steps.
                case ClusterStepResult.Wait { IsIntentional: true } wait:
                    paused = wait;
                    break;
                case ClusterStepResult.Wait when paused is not null:
                    return paused;
                case var result:
                    StepTrace.NameAfter(step);
                    return result;
            }
        }

        return paused
            ?? (
                run.SideWaits.FirstOrDefault() is { } reason
                    ? new ClusterStepResult.Wait(reason)
                    : new ClusterStepResult.Continue()
            );
    }

    /// <summary>An intentional wait for restarts hides the wait of the moves, which may be paused.</summary>
    private static bool IsMoveLeft(ClusterSnapshot snapshot) =>
        snapshot.FindEffect<ClusterEffect.MovePartitions>() is not null;

    private static string PodFingerprint(ClusterNodes nodes) =>
        string.Join(' ', nodes.Nodes.Select(node => $"{node.Pod.Uid}:{node.Pod.IsReady}:{node.Pod.IsTerminating}"));
}
