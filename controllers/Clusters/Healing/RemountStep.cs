using GitOpsKafka.Controllers.Clusters.Automation;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Healing;

/// <summary>Deletes a pod whose network volume has failed, because a restarted container keeps its mounts.</summary>
internal sealed class RemountStep(
    IKubernetesApi kubernetes,
    ClusterReader reader,
    FailureObserver observer,
    VolumeRetainer volumes,
    ClusterRequestWriter requests,
    OutcomeReporter reporter
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        if (snapshot.Observed.Find(run.Desired.Manifest.Key) is not { } live)
            return new ClusterStepResult.Continue(snapshot);
        if (snapshot.FindEffect<ClusterEffect.RemountVolumes>() is not { } effect)
        {
            await requests.RemoveLeftoversAsync(live, ClusterRequest.Remount, cancellationToken);
            return new ClusterStepResult.Continue(snapshot);
        }

        var key = new ObjectKey(ResourceType.Pods, live.Key.Namespace, effect.Pod);
        if (snapshot.Observed.Find(key) is not { IsTerminating: false } pod || pod.Uid != effect.PodUid)
        {
            if (await requests.TryRemoveAsync(live, effect.Request, cancellationToken))
                run.RecordOnce(effect);
        }
        else if (await IsStillDueAsync(live, snapshot.Observed, effect, cancellationToken))
        {
            var obstacle = await volumes.FindUnobservedLossAsync(run, effect.Pod, snapshot.Observed, cancellationToken);
            if (obstacle is not null)
                return new ClusterStepResult.Wait(obstacle);
            await reporter.ReportProgressAsync(run.Request, live, effect.Describe(), 0, 1, cancellationToken);
            await kubernetes.DeleteAsync(key, effect.PodUid, cancellationToken);
        }
        else if (await requests.TryWithdrawAsync(live, effect.Request, cancellationToken))
            run.CompletedSteps.Add($"cancel the restart of {effect.Pod}");
        return new ClusterStepResult.Replan();
    }

    /// <summary>The request can be old, so self-healing must still come to the same decision.</summary>
    private async Task<bool> IsStillDueAsync(
        KubeObject live,
        ObservedState observed,
        ClusterEffect.RemountVolumes effect,
        CancellationToken cancellationToken
    )
    {
        var cluster = ReadableClusters.Read(live);
        var health = await reader.ObserveHealthAsync(cluster, observed, cancellationToken);
        var failures = await observer.ObserveAsync(live, observed, health, cancellationToken);
        return cluster.Spec.SelfHealing is { Mode: AutomationMode.Apply }
            && failures.FirstOrDefault(failure => failure.Node.Pod?.Uid == effect.PodUid)
                is { NeedsRemount: true } failed
            && new HealingDecision(live, observed, health, failures).FindRemountObstacle(failed) is null;
    }
}
