using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>
/// Replaces the volumes of one node. It checks the safety immediately before the first deletion, and keeps the old
/// PersistentVolumes bound to their deleted PVCs, so that no other node can get them.
/// </summary>
internal sealed class NodeReplacementStep(
    IKubernetesApi kubernetes,
    PodGate pods,
    ClusterReader reader,
    FailureObserver observer,
    VolumeRetainer volumes,
    ReplacementThrottle throttle,
    ClusterOperations operations,
    OutcomeReporter reporter
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.Live is not { } live || run.FindEffect<ClusterEffect.ReplaceNode>() is not { } effect)
            return new ClusterStepResult.Continue();

        var operation = operations.Find(run, effect.Request)[0];
        var node = NodeObjects
            .Of(ReadableClusters.Read(live), run.Observed)
            .FirstOrDefault(node => node.Id == effect.NodeId);
        if (node is not null && NodeReplacement.RecordedIn(operation.Record) is { } begun && begun.HasBegun(node))
        {
            return await observer.FindMachineObstacleAsync(node, cancellationToken) is { } obstacle
                ? Postpone(run, node, obstacle)
                : await DeleteAsync(run, operation, node, begun, cancellationToken);
        }

        if (node is not null && !NodeReplacement.IsOutdated(operation.Record, node))
            return await BeginAsync(run, operation, node, cancellationToken);
        var problem = node is null
            ? $"the cluster has no node {effect.NodeId}"
            : $"{node.Name} was already replaced, because its PVCs are newer than the request";
        await operation.FinishAsync(OperationPhase.Rejected, problem, cancellationToken);
        return new ClusterStepResult.Replan();
    }

    private async Task<ClusterStepResult> BeginAsync(
        ClusterRun run,
        TrackedOperation operation,
        NodeObjects node,
        CancellationToken cancellationToken
    )
    {
        // The record of a running replacement is left to this step, even if nothing was deleted yet.
        if (operation.Record.IsRunning && await operations.TryStopAsync(run, operation, cancellationToken))
            return new ClusterStepResult.Replan();

        var live = run.Live!;
        var health = await reader.ObserveHealthAsync(ReadableClusters.Read(live), run.Observed, cancellationToken);
        var isAutomatic = operation.Record.Action is not null;
        if (isAutomatic && !await IsStillNeededAsync(run, node, health, cancellationToken))
        {
            await operation.WithdrawAsync(cancellationToken);
            return new ClusterStepResult.Replan();
        }

        // A user who names a held node means to replace it.
        string[] held = isAutomatic ? [node.Name] : [];
        var facts = await pods.ReadFactsAsync(run, cancellationToken);
        var obstacle = EffectGate.Decide(EffectClass.Reversible, facts, held)?.WaitingFor
            ?? NodeShutdown.Replacing(node, live, run.Observed).FindObstacle(node.Name, health)
            ?? await FindUnmanagedPvcAsync(run, node, cancellationToken)
            ?? await volumes.PrepareAsync(run, node, cancellationToken)
            ?? await throttle.SetAsync(run, node.Id, cancellationToken);
        if (obstacle is not null)
            return Postpone(run, node, obstacle);

        var replacement = NodeReplacement.Of(node);
        await operation.MarkRunningAsync(replacement, cancellationToken);
        // The checks take time, and nothing stops the replacement after its first deletion.
        if (await operations.TryStopAsync(run, operation, cancellationToken))
            return new ClusterStepResult.Replan();
        await reporter.ReportProgressAsync(live, run.ProgressOf(EffectOf(run).Describe(), 0, 1), cancellationToken);
        return await DeleteAsync(run, operation, node, replacement, cancellationToken);
    }

    /// <summary>The node would return with any of its <see cref="RestoredClaims"/>, which are never deleted.</summary>
    /// <returns>What the replacement must wait for, or null.</returns>
    private async Task<string?> FindUnmanagedPvcAsync(
        ClusterRun run,
        NodeObjects node,
        CancellationToken cancellationToken
    )
    {
        var cluster = run.Desired.Key;
        var claims =
            from statefulSet in run.Observed.InNamespace(ResourceType.StatefulSets, cluster.Namespace)
            from key in StatefulSetMembers.AddedBy(statefulSet, live: null)
            where key.Type == ResourceType.PersistentVolumeClaims && run.Observed.Find(key) is null
            where key.Name.EndsWith($"-{node.Name}", StringComparison.Ordinal)
            select key;
        return await volumes.ReadPvcsAsync([.. claims], cancellationToken) is [var pvc, ..]
            ? $"PVC {pvc.Key.Name} to have the label {MetadataKeys.Cluster}={cluster.Name}, which allows its deletion"
            : null;
    }

    /// <summary>Lets the later steps run, because they may remove the obstacle.</summary>
    private static ClusterStepResult Postpone(ClusterRun run, NodeObjects node, string obstacle) =>
        run.WaitAside($"{obstacle}, before {node.Name} is replaced");

    /// <summary>An automatic request can be old, so self-healing must still come to the same decision.</summary>
    private async Task<bool> IsStillNeededAsync(
        ClusterRun run,
        NodeObjects node,
        Observed<KafkaHealthView> health,
        CancellationToken cancellationToken
    )
    {
        var (live, observed) = (run.Live!, run.Observed);
        var failures = await observer.ObserveAsync(live, observed, health, cancellationToken);
        return ReadableClusters.Read(live).Spec.SelfHealing is { Mode: AutomationMode.Apply }
            && failures.FirstOrDefault(failure => failure.Node.Id == node.Id) is { Loss: not null } lost
            && new HealingDecision(live, observed, health, failures).FindReplacementObstacle(lost) is null;
    }

    /// <summary>Deletes the PVCs before the pod, because a new pod would otherwise use them again.</summary>
    private async Task<ClusterStepResult> DeleteAsync(
        ClusterRun run,
        TrackedOperation operation,
        NodeObjects node,
        NodeReplacement record,
        CancellationToken cancellationToken
    )
    {
        var (live, observed) = (run.Live!, run.Observed);
        var wait = new ClusterStepResult.Wait($"the old pod and the old PVCs of {node.Name} to be deleted");
        if (record.MustDeletePod(node))
        {
            var hasPassedGate = false;
            var deletion = new PodDeletion(EffectClass.Reversible, [node.Pod!])
            {
                Exemption = ShutdownExemption.BegunReplacement,
                // A broker keeps running after its PVCs are deleted, and may since have become the last replica.
                Shutdown = node.Pod!.NodeName is null ? null : NodeShutdown.Replacing(node, live, observed),
                BeforeAsync = () =>
                {
                    hasPassedGate = true;
                    return DeletePvcsAsync();
                },
            };
            // The later steps must not run with a snapshot from before the deletion of the PVCs.
            if (await pods.DeleteAsync(run, deletion, cancellationToken) is { } obstacle && !hasPassedGate)
                return Postpone(run, node, obstacle);
            return wait;
        }

        await DeletePvcsAsync();
        if (!record.OldPvcsOf(node).Any() && node.Pod is not { IsTerminating: true })
        {
            const AutomationFeature Feature = AutomationFeature.VolumeGrowth;
            if (
                GrowthRequest.AfterReplacement(live, record, observed) is { } growth
                && await operations.RequestAsync(growth, Feature, live, observed, cancellationToken) is not null
            )
                return new ClusterStepResult.Replan();

            run.RecordOnce(EffectOf(run));
            await operation.CompleteAsync(cancellationToken);
            return new ClusterStepResult.Replan();
        }

        return wait;

        async Task DeletePvcsAsync()
        {
            run.RepairedPods.Add(node.Name);
            foreach (var pvc in record.OldPvcsOf(node).Where(pvc => !pvc.IsTerminating))
            {
                run.ReplacedVolumes.Add(pvc.Key.Name);
                await kubernetes.DeleteAsync(pvc.Key, pvc.Uid, cancellationToken);
                run.RecordOnce(new Effect.DeleteObject(pvc.Key, pvc.Uid));
            }
        }
    }

    private static ClusterEffect.ReplaceNode EffectOf(ClusterRun run) => run.FindEffect<ClusterEffect.ReplaceNode>()!;
}
