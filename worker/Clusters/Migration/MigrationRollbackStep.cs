using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Worker.Clusters.Nodes;
using static GitOpsKafka.Core.Kinds.Clusters.Migration.MigrationPhase;

namespace GitOpsKafka.Worker.Clusters.Migration;

/// <summary>
/// Rolls a migration back to ZooKeeper. It precedes the rolling restart, because the nodes of a failed migration may
/// never become ready, and because no broker may restart while the cluster has no controller.
/// </summary>
internal sealed class MigrationRollbackStep(
    IKafkaAdminProvider kafka,
    ClusterReader reader,
    MigrationWriter writer,
    PodGate gate
) : IClusterStep
{
    private const string Role = "controller";

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        // Once the controllers are being deleted, the rollback completes even if Git asks for the migration again.
        if (
            run.FindEffect<ClusterEffect.Migrate>() is not { Record: var record } effect
            || !(effect.IsRollback || record.Phase == RemovingControllers)
        )
            return new ClusterStepResult.Continue();
        try
        {
            return record.Phase switch
            {
                not RemovingControllers when IsForced(run) => await BeginRemovalAsync(run, record, cancellationToken),
                MigratingBrokers or DualWrite => await writer.EnterAsync(
                    run,
                    record,
                    RevertingBrokers,
                    cancellationToken
                ),
                RevertingBrokers when !AreBrokersReverted(run) => new ClusterStepResult.Continue(),
                RemovingControllers => await RemoveControllersAsync(run, record, cancellationToken),
                _ => await BeginRemovalAsync(run, record, cancellationToken),
            };
        }
        catch (ServerApiException failure)
        {
            return new ClusterStepResult.Wait($"ZooKeeper to respond ({failure.Message})");
        }
    }

    private static bool IsForced(ClusterRun run) => run.IsApproved(MigrationPlanning.ForcedRollback);

    private static bool AreBrokersReverted(ClusterRun run) =>
        run.Nodes.Roles[^1].IsSettled && run.FindEffect<ClusterEffect.RestartNodes>() is null;

    private async Task<ClusterStepResult> BeginRemovalAsync(
        ClusterRun run,
        MigrationRecord record,
        CancellationToken cancellationToken
    )
    {
        var quorum = await reader.ObserveControllersAsync(run.Cluster, run.Observed, cancellationToken);
        // The brokers can elect a controller only if ZooKeeper is available, so it must respond even to a forced
        // rollback.
        var zooKeeper = await kafka
            .For(run.Cluster.Key)
            .DescribeZooKeeperAsync(MigrationEndpoints.ZooKeeperOf(run.Cluster, record), cancellationToken);
        if (
            IsForced(run)
            || MigrationReadiness.RollbackWaitReason(run.Cluster, record, zooKeeper, quorum) is not { } reason
        )
            return await writer.EnterAsync(run, record, RemovingControllers, cancellationToken);
        return new ClusterStepResult.Wait(
            $"{reason}; the annotation {Approval.LineFor(MigrationPlanning.ForcedRollback)} skips this check, "
                + "and can lose data"
        );
    }

    /// <summary>
    /// Hands the cluster back as soon as the quorum has no majority, because no partition can fail over until then. A
    /// pod on a lost machine may never terminate.
    /// </summary>
    private async Task<ClusterStepResult> RemoveControllersAsync(
        ClusterRun run,
        MigrationRecord record,
        CancellationToken cancellationToken
    )
    {
        if (!IsForced(run) && await writer.CheckRemovalAsync(run, Role, cancellationToken) is { } held)
            return held;
        var wait = new ClusterStepResult.Wait("the controllers to terminate");
        var pods = LiveMigration.ObjectsOf(run.Cluster, ResourceType.Pods, Role, run.Observed).Count();
        if (
            await writer.DeleteAsync(run, ResourceType.StatefulSets, Role, cancellationToken)
            || pods > record.Controllers / 2
        )
            return wait;

        var (admin, address) = (kafka.For(run.Cluster.Key), MigrationEndpoints.ZooKeeperOf(run.Cluster, record));
        var zooKeeper = await admin.DescribeZooKeeperAsync(address, cancellationToken);
        if (zooKeeper is { HasKRaftController: true } or { HasMigrationState: true })
        {
            if (await StopKRaftBrokersAsync(run, zooKeeper, cancellationToken) is { } stopping)
                return stopping;
            await admin.ReleaseZooKeeperAsync(address, cancellationToken);
            run.CompletedSteps.Add("let the brokers elect a controller in ZooKeeper");
        }

        if (pods > 0)
            return wait;
        // A later migration must not find this metadata log, so the reclaim policy does not apply.
        return await writer.DeleteAsync(run, ResourceType.PersistentVolumeClaims, Role, cancellationToken)
            ? new ClusterStepResult.Wait("the PVCs of the controllers to be deleted")
            : await writer.EnterAsync(run, record, Reverted, cancellationToken);
    }

    /// <summary>
    /// Stops the brokers that a forced rollback has left in KRaft mode. They would keep leading their partitions while
    /// the controller in ZooKeeper elects other leaders.
    /// </summary>
    /// <returns>Null if no such broker runs.</returns>
    private async Task<ClusterStepResult.Wait?> StopKRaftBrokersAsync(
        ClusterRun run,
        ZooKeeperView zooKeeper,
        CancellationToken cancellationToken
    )
    {
        var outdated = run.FindEffect<ClusterEffect.RestartNodes>()?.Pods ?? [];
        var pods = run
            .Nodes.Nodes.Where(node => node.IsBroker && !zooKeeper.Brokers.Contains(node.NodeId))
            .Where(node => node.Pod.IsTerminating ? !node.Pod.IsMachineLost : outdated.Contains(node.Pod.Name))
            .Select(node => node.Pod)
            .ToList();

        var wait = new ClusterStepResult.Wait("the brokers in KRaft mode to terminate");
        // Until then, the StatefulSet controller would recreate a pod in KRaft mode.
        if (!run.Nodes.Roles[^1].IsObserved)
            return wait;
        if (pods.Count == 0)
            return null;
        var deletion = new PodDeletion(EffectClass.Disruptive, [.. pods.Where(pod => !pod.IsTerminating)])
        {
            Exemption = ShutdownExemption.ForcedRollback,
            OnDeleted = pod =>
                run.RecordOnce(
                    new Effect.DeleteObject(
                        new ObjectKey(ResourceType.Pods, run.Cluster.Key.Namespace, pod.Name),
                        pod.Uid
                    )
                ),
        };
        return await gate.DeleteAsync(run, deletion, cancellationToken) is { } obstacle
            ? new ClusterStepResult.Wait(obstacle)
            : wait;
    }
}
