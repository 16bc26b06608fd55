using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Operations;

namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>
/// Restarts the nodes that need it, a few at a time. <see cref="RollingRestartDecision"/> decides which nodes restart
/// and when.
/// </summary>
internal sealed class RollingRestartStep(
    PodGate gate,
    ClusterReader observer,
    OutcomeReporter reporter,
    CatchUpReporter catchUpReporter,
    PauseGate pauses,
    IRestartGate passwords,
    ClusterOperations operations,
    TimeProvider time
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var restart = run.FindEffect<ClusterEffect.RestartNodes>();
        if (restart is null && run.Nodes.IsSettled)
            return new ClusterStepResult.Continue();
        (run.HasRestartedNodes, run.SettledAt, run.IsLeaderElectionDone) = (
            run.Request.Operation != ChangeOperation.Create,
            null,
            false
        );
        // Until the StatefulSets are observed, the list of pods to restart is incomplete, and a deleted pod may be
        // recreated from the old template.
        if (run.Nodes.Roles.Any(role => !role.IsObserved))
            return new ClusterStepResult.Wait("the StatefulSet controller to observe the latest templates");
        var (step, health) = await DecideAsync(run, restart, cancellationToken);
        switch (step)
        {
            case RollingRestartAction.Restart { Pods: var pods }:
                return await RestartUnlessPausedAsync(run, restart!, pods, health, cancellationToken);
            case RollingRestartAction.Wait wait:
                return new ClusterStepResult.Wait(wait.Reason)
                {
                    Progress = wait.Progress,
                    IsIntentional = wait.IsIntentional,
                    Remedy = wait.Remedy,
                };
            default:
                return new ClusterStepResult.Wait("the nodes to be replaced");
        }
    }

    private async Task<ClusterStepResult> RestartUnlessPausedAsync(
        ClusterRun run,
        ClusterEffect.RestartNodes restart,
        ImmutableArray<PodView> pods,
        Observed<KafkaHealthView>? health,
        CancellationToken cancellationToken
    )
    {
        var decidedAt = time.GetTimestamp();
        var effect = pods[0].IsDownOrNeverStarted ? EffectClass.Reversible : EffectClass.Disruptive;
        if (effect == EffectClass.Disruptive && run.Live is { } live)
        {
            var since = ChangeStart.OfRestart(live, run.Nodes, restart.Pods, run.Observed, run.ChangeStart);
            // The restart may renew certificates, and an expired certificate would stop the cluster.
            if (live.IsCondition("CertificatesHealthy", "False"))
                since = null;
            var restarted = run.Restarts.Update(run.Snapshot);
            var step = new PausableStep("rolling restart", since, restarted, run.Restarts.Total, TargetBrokerAsync);
            if (await pauses.CheckAsync(run, step, cancellationToken) is { } pause)
                return pause;
            if (await passwords.CheckAsync(run, cancellationToken) is { } repair)
                return repair;
        }

        var deletion = new PodDeletion(effect, pods)
        {
            Health = health,
            DecidedAt = decidedAt,
            BeforeAsync = async () =>
            {
                // The cancellation of a user's request causes a conflict, and so a new plan.
                foreach (var record in pods.Select(pod => pod.RestartRecord).OfType<KafkaOperation>())
                    await operations.Track(record).StartAsync(cancellationToken);
                await ReportRestartsAsync(run, restart, pods, cancellationToken);
            },
            OnDeleted = pod =>
            {
                run.CompletedSteps.Add(DescribeRestart(run, restart, pod));
                run.ArePasswordsChecked = false;
            },
        };
        if (await gate.DeleteAsync(run, deletion, cancellationToken) is { } obstacle)
            return new ClusterStepResult.Wait(obstacle);
        run.CatchUp.Reset();
        return new ClusterStepResult.Replan();

        async Task<bool> TargetBrokerAsync(int broker)
        {
            var name = run.Nodes.Nodes.FirstOrDefault(node => node.IsBroker && node.NodeId == broker)?.Pod.Name;
            if (name is null || !restart.Pods.Contains(name))
                return false;
            health = await ObserveHealthAsync(run, cancellationToken);
            var state = BuildState(run, restart) with { Order = [name], Health = health };
            if (RollingRestartDecision.Next(state) is not RollingRestartAction.Restart repair)
                return false;
            pods = repair.Pods;
            decidedAt = time.GetTimestamp();
            return true;
        }
    }

    /// <summary>
    /// Decides the next action. It queries Kafka once for all nodes, and only if the decision depends on the response.
    /// </summary>
    private async Task<(RollingRestartAction Action, Observed<KafkaHealthView>? Health)> DecideAsync(
        ClusterRun run,
        ClusterEffect.RestartNodes? restart,
        CancellationToken cancellationToken
    )
    {
        var state = BuildState(run, restart);
        if (RollingRestartDecision.Next(state) is var decision and not RollingRestartAction.QueryHealth)
            return (decision, null);
        var health = await ObserveHealthAsync(run, cancellationToken);
        var step = RollingRestartDecision.Next(state with { Health = health });
        if (step is RollingRestartAction.Wait wait && health is Observed<KafkaHealthView>.Known known)
        {
            var restarted = run.Restarts.Update(run.Snapshot);
            step = await catchUpReporter.ReportAsync(run, wait, known.Value, restarted, cancellationToken);
        }

        return (step, health);
    }

    private async Task<Observed<KafkaHealthView>> ObserveHealthAsync(
        ClusterRun run,
        CancellationToken cancellationToken
    )
    {
        var observed = await observer.ObserveHealthAsync(run.Cluster, run.Observed, cancellationToken);
        return run.CatchUp.LimitCanaryWait(observed, run.ProgressTimeout / 2, time);
    }

    /// <summary>
    /// Reports the restarts before the pods are deleted. Otherwise a worker that crashes in between would leave
    /// restarts that are missing from the audit log.
    /// </summary>
    private async Task ReportRestartsAsync(
        ClusterRun run,
        ClusterEffect.RestartNodes restart,
        ImmutableArray<PodView> pods,
        CancellationToken cancellationToken
    )
    {
        var restarted = run.Restarts.Update(run.Snapshot);
        foreach (var pod in pods)
        {
            restarted++;
            if (!run.ReportedRestarts.Add(pod.Uid))
                continue;
            var progress = run.ProgressOf(DescribeRestart(run, restart, pod), restarted, run.Restarts.Total);
            await reporter.ReportProgressAsync(run.Live, progress with { RestartedPod = pod.Name }, cancellationToken);
        }
    }

    private static string DescribeRestart(ClusterRun run, ClusterEffect.RestartNodes restart, PodView pod) =>
        $"restart {pod.Name} because of {DescribeReason(run, restart.ReasonsByPod[pod.Name])}";

    /// <summary>
    /// Describes why a pod restarts. After the new template is applied, a pod reveals only some of the outdated fields,
    /// so the deltas of the request are the fallback.
    /// </summary>
    /// <param name="podReasons">The reasons of this pod. Other pods may restart for other reasons.</param>
    private static string DescribeReason(ClusterRun run, ImmutableArray<string> podReasons) =>
        !podReasons.IsEmpty ? string.Join(", ", RestartReasons.Of(run.Cluster, podReasons, run.Request.Deltas))
        : !run.Request.Deltas.IsEmpty ? string.Join(", ", run.Request.Deltas.Select(delta => delta.Path))
        : "a newer template";

    private RollingRestartState BuildState(ClusterRun run, ClusterEffect.RestartNodes? restart)
    {
        var state = RollingRestartState.Of(run.Cluster, run.Nodes, run.Observed, time.GetUtcNow());
        return state with { Order = restart?.Pods ?? [], Facts = state.Facts.With(pauses.FindSuspension(run)) };
    }
}
