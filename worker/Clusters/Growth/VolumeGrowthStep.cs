using System.Net;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters.Growth;

/// <summary>
/// Raises the storage requests of PVCs. It waits for an expansion only if a node must restart afterward, because Kafka
/// never returns to a log directory that was full. No later step waits for this one.
/// </summary>
internal sealed class VolumeGrowthStep(
    IKubernetesApi kubernetes,
    DiskHistory disks,
    ClusterOperations operations,
    PodGate pods,
    OutcomeReporter reporter
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.GrowVolumes>() is null)
            return new ClusterStepResult.Continue();

        foreach (var operation in operations.Find(run, ClusterRequest.Grow))
        {
            if (await AdvanceAsync(run, operation, cancellationToken) is not { } wait)
                return new ClusterStepResult.Replan();
            run.RepairWaits.Add(wait);
        }

        return new ClusterStepResult.Continue();
    }

    /// <returns>What the request waits for, or null after a write.</returns>
    private async Task<string?> AdvanceAsync(
        ClusterRun run,
        TrackedOperation operation,
        CancellationToken cancellationToken
    )
    {
        var live = run.Live!;
        var effect = GrowthRequest.EffectOf(operation.Record, live, run.Observed);
        if (effect.Sizes.IsEmpty)
        {
            await operation.FinishAsync(
                OperationPhase.Rejected,
                "the spec allows none of these PVCs to grow",
                cancellationToken
            );
            return null;
        }

        await operation.StartAsync(cancellationToken);
        var denial = EffectGate.Decide(EffectClass.Reversible, await pods.ReadFactsAsync(run, cancellationToken));
        var (waits, hasWritten) = (new List<string>(), false);
        foreach (var volume in GrowingVolume.Of(ReadableClusters.Read(live), run.Observed))
        {
            if (!effect.Sizes.TryGetValue(volume.Name, out var size))
                continue;
            var wait = volume switch
            {
                { Pvc: null } => $"PVC {volume.Name} to be bound",
                _ when volume.Requested < size => denial?.WaitingFor
                    ?? await ResizeAsync(volume.Pvc!, size, cancellationToken),
                _ => await RecoverAsync(run, volume, cancellationToken),
            };
            hasWritten |= wait is null && volume.Requested < size;
            if (wait is not null)
                waits.Add(wait);
        }

        if (hasWritten)
        {
            run.RecordOnce(effect);
            await reporter.ReportProgressAsync(live, run.ProgressOf(effect.Describe(), 0, 1), cancellationToken);
            return null;
        }

        if (waits.Count == 0)
            await operation.CompleteAsync(cancellationToken);
        return waits.FirstOrDefault();
    }

    /// <returns>What the volume waits for, such as a larger quota, or null.</returns>
    private async Task<string?> ResizeAsync(KubeObject pvc, Quantity size, CancellationToken cancellationToken)
    {
        try
        {
            await kubernetes.ApplyAsync(VolumeClaims.ToResizePatch(pvc, size), ObjectWriter.Options, cancellationToken);
            return null;
        }
        catch (KubernetesApiException denial)
            when (denial.Status
                    is HttpStatusCode.Forbidden
                        or HttpStatusCode.UnprocessableEntity
                        or HttpStatusCode.BadRequest
            )
        {
            return $"Kubernetes to accept {size} for PVC {pvc.Key.Name} ({denial.Message})";
        }
    }

    /// <summary>A new pod skips the back-off of a crash loop, and its mount completes a pending resize.</summary>
    /// <returns>What the restart waits for, or null.</returns>
    private async Task<string?> RecoverAsync(ClusterRun run, GrowingVolume volume, CancellationToken cancellationToken)
    {
        var (live, node) = (run.Live!, volume.Node);
        var mayBeOffline =
            node is { IsUp: true, IsBroker: true, Pod.RestartFor: null } && !run.RepairedPods.Contains(node.Name);
        var trend = disks.Find(live.Uid, node.Name, volume.LogDir);
        if (mayBeOffline && trend is null or { Usage: null, IsOffline: false })
            return $"{node.Name} to report its log directories";
        var isOffline = mayBeOffline && trend!.IsOffline;
        if (!isOffline && !volume.HasStoppedNode)
            return null;
        if (!isOffline && node.HoldsDeletedPvc)
            return $"{node.Name} to be replaced with gitopskafka replace, because a restart would lose its deleted PVC";
        if (volume.IsExpanding && !volume.Pvc!.IsConditionTrue("FileSystemResizePending"))
            return $"the storage driver to expand PVC {volume.Name}";

        var key = new ObjectKey(ResourceType.Pods, live.Key.Namespace, node.Name);
        if (!isOffline)
        {
            var step = $"restart {node.Name} because of its expanded volume";
            var deletion = new PodDeletion(EffectClass.Reversible, [node.Pod!])
            {
                BeforeAsync = () => reporter.ReportProgressAsync(live, run.ProgressOf(step, 1, 1), cancellationToken),
                OnDeleted = pod => run.RecordOnce(new Effect.DeleteObject(key, pod.Uid)),
            };
            // The request stays open, because the pod would otherwise keep causing new ones with its last message.
            if (await pods.DeleteAsync(run, deletion, cancellationToken) is { } obstacle)
                return obstacle;
        }
        else
            await kubernetes.RequestRestartAsync(
                run.Observed.Find(key)!,
                "a log directory that was full",
                cancellationToken
            );
        run.RepairedPods.Add(node.Name);
        return null;
    }
}
