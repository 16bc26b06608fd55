using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Operations;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>Deletes a pod whose network volume has failed, because a restarted container keeps its mounts.</summary>
internal sealed class RemountStep(
    PodGate pods,
    ClusterReader reader,
    FailureObserver observer,
    ClusterOperations operations,
    OutcomeReporter reporter
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.Live is not { } live || run.FindEffect<ClusterEffect.RemountVolumes>() is not { } effect)
            return new ClusterStepResult.Continue();

        var operation = operations.Find(run, effect.Request)[0];
        var key = new ObjectKey(ResourceType.Pods, live.Key.Namespace, effect.Pod);
        if (run.Observed.Find(key) is not { IsTerminating: false } pod || pod.Uid != effect.PodUid)
        {
            run.RecordOnce(effect);
            await operation.CompleteAsync(cancellationToken);
        }
        else if (await FindDueNodeAsync(live, run.Observed, effect, cancellationToken) is { } node)
        {
            var deletion = new PodDeletion(EffectClass.Reversible, [node.Pod!])
            {
                // A node that still runs may not start again with its failed volume.
                Shutdown = node.IsUp ? NodeShutdown.Replacing(node, live, run.Observed) : null,
                BeforeAsync = async () =>
                {
                    await operation.StartAsync(cancellationToken);
                    if (run.ReportedRestarts.Add(pod.Uid))
                        await reporter.ReportProgressAsync(
                            live,
                            run.ProgressOf(effect.Describe(), 0, 1),
                            cancellationToken
                        );
                },
            };
            if (await pods.DeleteAsync(run, deletion, cancellationToken) is { } obstacle)
                return run.WaitAside($"{obstacle}, before {node.Name} restarts");
        }
        else
            await operation.WithdrawAsync(cancellationToken);
        return new ClusterStepResult.Replan();
    }

    /// <summary>The request can be old, so self-healing must still come to the same decision.</summary>
    private async Task<NodeObjects?> FindDueNodeAsync(
        KubeObject live,
        ObservedState observed,
        ClusterEffect.RemountVolumes effect,
        CancellationToken cancellationToken
    )
    {
        var cluster = ReadableClusters.Read(live);
        var health = await reader.ObserveHealthAsync(cluster, observed, cancellationToken);
        var failures = await observer.ObserveAsync(live, observed, health, cancellationToken);
        return
            cluster.Spec.SelfHealing is { Mode: AutomationMode.Apply }
            && failures.FirstOrDefault(failure => failure.Node.Pod?.Uid == effect.PodUid)
                is { NeedsRemount: true } failed
            && new HealingDecision(live, observed, health, failures).FindRemountObstacle(failed) is null
            ? failed.Node
            : null;
    }
}
