using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Deletions;
using static GitOpsKafka.Core.Kinds.Clusters.Migration.MigrationPhase;

namespace GitOpsKafka.Worker.Clusters.Migration;

/// <summary>
/// Starts the next phase of a migration to KRaft when the earlier steps have applied the current one, and Kafka and
/// ZooKeeper confirm that. It keeps no state, so the worker can be killed at any point.
/// </summary>
internal sealed class MigrationStep(
    IKafkaAdminProvider kafka,
    ClusterReader reader,
    MigrationWriter writer,
    ClusterOperations operations,
    WriteGate gate,
    TimeProvider time
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.Migrate>() is not { IsRollback: false, Record: var record })
            return new ClusterStepResult.Continue();
        // A paused rolling restart lets the later steps run.
        if (!run.Nodes.IsSettled || run.Change!.Effects.Any(IsUnfinishedWork))
            return new ClusterStepResult.Wait($"the nodes to complete the migration phase {record.Phase}");
        if (record.Phase == RemovingZooKeeper)
            return await RemoveEnsembleAsync(run, record, cancellationToken);

        // A rollback of this migration would skip its checks, although none of them has failed yet.
        if (record.Phase == Preparing && run.IsApproved(MigrationPlanning.ForcedRollback))
            return new ClusterStepResult.Wait($"the approval of {MigrationPlanning.ForcedRollback} to be removed");
        var isApproved = run.IsApproved(FinalizationOperation.ResultOf(MigrationPlanning.Target));
        if (
            record.Phase == DualWrite
            && MigrationReadiness.SoakWaitReason(run.Cluster, record, isApproved, time.GetUtcNow()) is { } soak
        )
            return ClusterStepResult.Wait.ForSoak(soak, "spec.upgrade.migrationSoak");
        try
        {
            return await AdvanceAsync(run, record, cancellationToken);
        }
        catch (ServerApiException failure)
        {
            return new ClusterStepResult.Wait($"Kafka and ZooKeeper to respond ({failure.Message})");
        }
    }

    private static bool IsUnfinishedWork(Effect effect) =>
        effect
            is ClusterEffect.RestartNodes
                or ClusterEffect.RetireVolumes
                or Effect.ApplyObject
                or Effect.ReplaceObject;

    private async Task<ClusterStepResult> AdvanceAsync(
        ClusterRun run,
        MigrationRecord record,
        CancellationToken cancellationToken
    )
    {
        var (cluster, admin) = (run.Cluster, kafka.For(run.Cluster.Key));
        var health = (await reader.QueryHealthAsync(cluster, run.Observed, cancellationToken)).WithoutCanary();
        if (FinalizeReadiness.WaitReason(health.Partitions) is { } partitions)
            return new ClusterStepResult.Wait(partitions) { Progress = partitions };
        if (health.Quorum is Observed<QuorumView>.Unknown unknown)
            return new ClusterStepResult.Wait($"the controllers to respond ({unknown.Reason})");

        var zooKeeper = await admin.DescribeZooKeeperAsync(
            MigrationEndpoints.ZooKeeperOf(cluster, record),
            cancellationToken
        );
        if (zooKeeper.ClusterId != (await admin.DescribeClusterAsync(cancellationToken)).ClusterId)
            return new ClusterStepResult.Wait("the brokers and ZooKeeper to report the same cluster ID");
        var quorum = (health.Quorum as Observed<QuorumView>.Known)?.Value;
        if (MigrationReadiness.WaitReason(cluster, record, zooKeeper, quorum) is { } reason)
            return new ClusterStepResult.Wait(reason);

        if (record.Phase == Preparing)
            record = record with { ClusterId = zooKeeper.ClusterId, Controllers = cluster.Spec.Controllers!.Replicas };
        if (record.Phase == DualWrite)
        {
            if (await operations.StartFinalizationAsync(run, MigrationPlanning.Target, cancellationToken) is { } wait)
                return wait;
            // Git may have reverted the migration since this change was requested.
            await gate.RequireAsync(EffectClass.Irreversible, cancellationToken);
        }

        return await writer.EnterAsync(run, record, NextOf(record.Phase), cancellationToken);
    }

    private static MigrationPhase NextOf(MigrationPhase phase) =>
        phase switch
        {
            Preparing => StartingControllers,
            StartingControllers => CopyingMetadata,
            CopyingMetadata or RevertingBrokers => MigratingBrokers,
            MigratingBrokers => DualWrite,
            DualWrite => Finalizing,
            Finalizing => RemovingZooKeeper,
            _ => throw new System.Diagnostics.UnreachableException($"An earlier step completes the phase {phase}."),
        };

    private async Task<ClusterStepResult> RemoveEnsembleAsync(
        ClusterRun run,
        MigrationRecord record,
        CancellationToken cancellationToken
    )
    {
        if (await writer.CheckRemovalAsync(run, "zookeeper", cancellationToken) is { } held)
            return held;
        return await writer.DeleteAsync(run, ResourceType.StatefulSets, "zookeeper", cancellationToken)
            ? new ClusterStepResult.Wait("the StatefulSet of the ZooKeeper servers to be deleted")
            : await writer.EnterAsync(run, record, Completed, cancellationToken);
    }
}
