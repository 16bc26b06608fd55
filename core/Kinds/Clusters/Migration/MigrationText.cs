using static GitOpsKafka.Core.Kinds.Clusters.Migration.MigrationPhase;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>Lists what remains of a migration or of its rollback, for plans and the audit log. Pure.</summary>
internal static class MigrationText
{
    public static string Of(ClusterEffect.Migrate effect)
    {
        var steps = string.Join("; ", StepsOf(effect).Select(step => step.Text));
        if (effect.IsRollback)
            return $"roll back to ZooKeeper: {steps}";
        if (effect.Record is { IsFinal: true } or { Phase: DualWrite })
            return $"finalize the migration to KRaft, which cannot be reverted: {steps}";
        var end = effect.Soak is { } soak ? $"for {soak} or until an approval" : "until an approval";
        return $"migrate from ZooKeeper to KRaft: {steps}; stay in dual-write mode {end}, where a revert still rolls "
            + "back; the finalization after that is the point of no return";
    }

    /// <summary>Counts the restarts of the later phases. Those of the current phase are a separate effect.</summary>
    public static int CountRestarts(ClusterEffect.Migrate effect) =>
        StepsOf(effect).Where(step => step.Phase != effect.Record.Phase).Sum(step => step.Restarts);

    /// <summary>Returns the pods whose restarts <see cref="CountRestarts"/> counts.</summary>
    public static IEnumerable<string> ListRestartedPods(ClusterEffect.Migrate effect) =>
        StepsOf(effect)
            .Where(step => step.Phase != effect.Record.Phase && step.Restarts > 0)
            .SelectMany(step => step.Phase == Finalizing ? effect.ControllerPods : effect.BrokerPods)
            .Distinct(StringComparer.Ordinal);

    private static IEnumerable<Step> StepsOf(ClusterEffect.Migrate effect)
    {
        var (brokers, controllers) = (
            Print.Count(effect.Brokers, "broker"),
            Print.Count(effect.Controllers, "controller")
        );
        var start = new Step(StartingControllers, $"start {controllers}", 0);
        var copy = new Step(
            CopyingMetadata,
            $"restart {brokers} in migration mode and copy the metadata",
            effect.Brokers
        );
        var migrate = new Step(MigratingBrokers, $"restart {brokers} in KRaft mode", effect.Brokers);
        var finalize = new Step(Finalizing, $"restart {controllers} without ZooKeeper", effect.Controllers);
        var removeEnsemble = new Step(RemovingZooKeeper, "delete the ZooKeeper servers and keep their PVCs", 0);
        var revert = new Step(RevertingBrokers, $"restart {brokers} in ZooKeeper mode", effect.Brokers);
        var remove = new Step(RemovingControllers, $"delete {controllers} and their PVCs", 0);
        var leave = new Step(Reverted, $"restart {brokers} without migration mode", effect.Brokers);
        return (effect.IsRollback, effect.Record.Phase) switch
        {
            (true, MigratingBrokers or DualWrite or RevertingBrokers) => [revert, remove, leave],
            (true, CopyingMetadata) => [remove, leave],
            (true, _) => [remove],
            (_, RemovingControllers) => [remove, start, copy, migrate],
            (_, Preparing or StartingControllers) => [start, copy, migrate],
            (_, CopyingMetadata) => [copy, migrate],
            (_, RevertingBrokers or MigratingBrokers) => [migrate],
            (_, DualWrite or Finalizing) => [finalize, removeEnsemble],
            _ => [removeEnsemble],
        };
    }

    private sealed record Step(MigrationPhase Phase, string Text, int Restarts);
}
