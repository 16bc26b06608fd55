using System.Diagnostics;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Clusters.Upgrades;

/// <summary>
/// Finalizes the upgrade of a ZooKeeper-based cluster by recording the new inter-broker protocol version in the status.
/// The broker configuration derives from the status, so the change continues with a rolling restart, and downgrades are
/// blocked before the first broker restarts.
/// </summary>
internal sealed class FinalizeProtocolStep(
    ClusterReader observer,
    MetadataFactsCache metadataCache,
    ClusterOperations operations,
    WriteGate gate,
    TimeProvider time
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.Finalize>() is not { IsProtocolUpgrade: true } effect)
            return new ClusterStepResult.Continue();
        if (!run.IsFinalizing)
        {
            if (
                run.Cluster.Spec.Upgrade.Soak is { } soak
                && FinalizeReadiness.WaitReason(run.Nodes, DurationText.Parse(soak), time.GetUtcNow()) is { } soakWait
            )
                return ClusterStepResult.Wait.ForSoak(soakWait, "spec.upgrade.soak");
            if (await FindWaitReasonAsync(run, cancellationToken) is { } reason)
                return new ClusterStepResult.Wait(reason) { Progress = reason };
            var target = KafkaVersions.Find(run.Cluster.Spec.Version)!.Text;
            if (await operations.StartFinalizationAsync(run, target, cancellationToken) is { } wait)
                return wait;
            // No client sends this write, so none calls the gate.
            await gate.RequireAsync(EffectClass.Irreversible, cancellationToken);
            metadataCache.Set(run.Live!.Uid, effect.To);
            run.IsFinalizing = true;
            run.Record(effect);
        }

        return new ClusterStepResult.Wait($"the status to report protocol version {effect.To}");
    }

    private async Task<string?> FindWaitReasonAsync(ClusterRun run, CancellationToken cancellationToken) =>
        await observer.ObserveHealthAsync(run.Cluster, run.Observed, cancellationToken) switch
        {
            Observed<KafkaHealthView>.Known known => FinalizeReadiness.WaitReason(
                run.Cluster,
                run.Nodes,
                known.Value.WithoutCanary()
            ),
            Observed<KafkaHealthView>.Unknown unknown => $"Kafka to respond ({unknown.Reason})",
            _ => throw new UnreachableException(),
        };
}
