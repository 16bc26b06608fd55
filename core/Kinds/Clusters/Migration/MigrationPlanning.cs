using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>
/// Plans a migration from ZooKeeper to KRaft as two changes. The first ends in dual-write mode, where a revert still
/// rolls the migration back. The second finalizes it. Pure.
/// </summary>
public static class MigrationPlanning
{
    /// <summary>The target of the <see cref="FinalizationOperation"/>.</summary>
    public const string Target = "kraft";

    /// <summary>The result whose approval lets a rollback skip its checks.</summary>
    public const string ForcedRollback = "rollback=zookeeper";

    private const string PhasePath = "status.migration.phase";

    /// <summary>Returns the write that starts a phase. The other objects follow from the record in it.</summary>
    public static Effect ToWrite(KafkaCluster cluster, MigrationRecord record, KubeObject live, ObservedState observed)
    {
        var next = ClusterLayout.WithMigration(ClusterLayout.AddTo(cluster, observed), record, observed);
        var key = new ClusterIdentity(next, live.Uid).Brokers.ConfigMapKey;
        return ClusterObjects
            .Of(next, live.Uid, observed)
            .Outdated.Single(child => child.Desired.Key == key)
            .ToEffect();
    }

    /// <param name="cluster">The desired cluster with its layout.</param>
    /// <returns>Null if no migration is in progress, or if only its finalization remains.</returns>
    internal static ClusterEffect.Migrate? Plan(KafkaCluster cluster) =>
        cluster.Layout.Migration is { IsOver: false } record && !AwaitsFinalization(cluster)
            ? ToEffect(cluster, record)
            : null;

    /// <returns>Null unless the cluster is settled in dual-write mode and no other change is being continued.</returns>
    internal static Change? PlanFinalization(
        ResourceDifference difference,
        KafkaCluster cluster,
        ObservedState observed
    )
    {
        if (difference.Live is not { } live || !AwaitsFinalization(cluster))
            return null;
        var record = cluster.Layout.Migration!;
        var id = Planner.Hash(["finalize migration", difference.Desired.Key.ToString(), live.Uid, $"{record.Step}"]);
        var delta = Comparison.Delta(PhasePath, $"{MigrationPhase.DualWrite}", $"{MigrationPhase.Completed}");
        var effect = ToEffect(cluster, record);
        var finalization = FixedChanges.ForFinalization(difference, cluster, observed, id, delta, effect);
        const string Reason =
            "all nodes run in KRaft mode, and the controllers still write to ZooKeeper: until the migration is "
            + "finalized, you can revert it in Git";
        return finalization is not null && cluster.Spec.Upgrade.MigrationSoak is null
            ? FinalizationOperation.AwaitApproval(finalization, Target, Reason)
            : finalization;
    }

    internal static bool IsAwaitingApproval(KubeObject live) =>
        ReadableClusters.TryRead(live)
            is {
                Spec: { Zookeeper: null, Upgrade.MigrationSoak: null },
                Status.Migration.Phase: MigrationPhase.DualWrite
            };

    private static bool AwaitsFinalization(KafkaCluster cluster) =>
        cluster is { Spec.Zookeeper: null, Layout.Migration.Phase: MigrationPhase.DualWrite };

    private static ClusterEffect.Migrate ToEffect(KafkaCluster cluster, MigrationRecord record) =>
        new(record, IsRollback: cluster.Spec.Zookeeper is not null)
        {
            Brokers = cluster.BrokerCount(),
            Controllers = cluster.Spec.Controllers?.Replicas ?? record.Controllers,
            BrokerPods = [.. PodsOf(cluster, role => role.IsBroker)],
            ControllerPods = [.. PodsOf(cluster, role => role.IsVoter)],
            Soak = cluster.Spec.Upgrade.MigrationSoak,
        };

    private static IEnumerable<string> PodsOf(KafkaCluster cluster, Func<NodeRoleView, bool> isSelected) =>
        new ClusterIdentity(cluster, "")
            .Roles.Where(isSelected)
            .SelectMany(role => role.DesiredOrdinals.Select(role.PodName));
}
