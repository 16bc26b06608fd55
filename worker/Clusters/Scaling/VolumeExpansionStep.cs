using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Expands the volumes of a running cluster. It raises the storage request of each PVC and waits until all are
/// expanded. It then deletes the StatefulSets one at a time without their pods, so that they are recreated with the new
/// size and adopt the pods.
/// </summary>
internal sealed class VolumeExpansionStep(IKubernetesApi kubernetes, WriteGate gate, OutcomeReporter reporter)
    : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.ExpandVolumes>() is { } expansion)
        {
            var result = await ExpandAsync(run, expansion, cancellationToken);
            if (result is not ClusterStepResult.Wait || !AwaitsOnlyRestarts(expansion, run.Nodes))
                return result;
        }

        var replacements = run.Change?.Effects.OfType<Effect.ReplaceObject>().ToList() ?? [];
        if (replacements.Find(effect => run.Observed.Find(effect.Desired.Key)!.IsTerminating) is { } terminating)
            return new ClusterStepResult.Wait($"{terminating.Desired.Key} to orphan its pods");
        return replacements.Count == 0
            ? new ClusterStepResult.Continue()
            : await ReplaceAsync(run, replacements[0], cancellationToken);
    }

    /// <summary>
    /// Returns whether all remaining PVCs are unbound or belong to failing nodes. A PVC may bind only when its pod
    /// restarts, and a file system grows only while a running machine has it mounted. The later steps restart and
    /// repair the nodes, so they must not wait for these PVCs.
    /// </summary>
    private static bool AwaitsOnlyRestarts(ClusterEffect.ExpandVolumes expansion, ClusterNodes nodes) =>
        expansion.Pvcs.All(pvc =>
            pvc.IsExpanded
            || pvc.Capacity is null
            || nodes.Nodes.Any(node =>
                node.Pod.IsFailing && pvc.Pvc.Name.EndsWith($"-{node.Pod.Name}", StringComparison.Ordinal)
            )
        );

    private async Task<ClusterStepResult> ExpandAsync(
        ClusterRun run,
        ClusterEffect.ExpandVolumes expansion,
        CancellationToken cancellationToken
    )
    {
        var toExpand = expansion.Pvcs.Where(pvc => pvc.NeedsResizeRequest).ToList();
        foreach (var pvc in toExpand)
        {
            await gate.RequireAsync(EffectClass.Reversible, cancellationToken);
            var expanded = VolumeClaims.ToResizePatch(run.Observed.Find(pvc.Pvc)!, pvc.Desired);
            await kubernetes.ApplyAsync(expanded, ObjectWriter.Options, cancellationToken);
            run.CompletedSteps.Add($"expand PVC {pvc}");
        }

        var progress = expansion.DescribeProgress();
        var step = run.ProgressOf("expand volumes", expansion.Pvcs.Count(pvc => pvc.IsExpanded), expansion.Pvcs.Length);
        if (run.LastExpansionProgress != progress)
            await reporter.ReportProgressAsync(run.Live, [step], progress, cancellationToken);
        run.LastExpansionProgress = progress;
        return toExpand.Count > 0
            ? new ClusterStepResult.Replan()
            : new ClusterStepResult.Wait(progress) { Progress = progress };
    }

    /// <summary>
    /// Deletes a StatefulSet and orphans its pods. Nothing replaces a lost pod from then on, so the run must continue
    /// until the StatefulSet is recreated.
    /// </summary>
    private async Task<ClusterStepResult> ReplaceAsync(
        ClusterRun run,
        Effect.ReplaceObject effect,
        CancellationToken cancellationToken
    )
    {
        run.IsRecreatingStatefulSet = true;
        await kubernetes.DeleteAndOrphanAsync(effect.Desired.Key, effect.Uid, cancellationToken);
        run.Record(effect);
        return new ClusterStepResult.Replan();
    }
}
