using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using static GitOpsKafka.Core.Kinds.Clusters.Migration.MigrationPhase;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>
/// Decides whether a phase of a migration is complete. The nodes already run with the configuration of that phase.
/// Each method returns a phrase that follows "waiting for", or null. Pure.
/// </summary>
public static class MigrationReadiness
{
    /// <summary>Checks that ZooKeeper has reached the state in which the next phase is safe.</summary>
    /// <param name="quorum">The quorum as it was before ZooKeeper was read; null without controllers.</param>
    public static string? WaitReason(
        KafkaCluster cluster,
        MigrationRecord record,
        ZooKeeperView zooKeeper,
        QuorumView? quorum
    )
    {
        if (record.Phase == Preparing)
            // Controllers that find this node skip the copy, and then overwrite ZooKeeper with their empty metadata.
            return zooKeeper.HasMigrationState
                ? $"the ZooKeeper node /{cluster.Metadata.Name}/migration of an earlier migration to be deleted"
                : null;
        if (quorum is not { Leader: not null } || quorum.Voters.Count(QuorumSafety.HasCaughtUp) < record.Controllers)
            return "all controllers to catch up with their quorum";
        if (record.Phase is StartingControllers or Finalizing)
            return null;
        if (zooKeeper.MigratedOffset is null)
            return "the controllers to copy the metadata from ZooKeeper";
        // A container can have started with the configuration of the previous phase.
        return record.Phase is MigratingBrokers or DualWrite && zooKeeper.Brokers is [var broker, ..]
            ? $"broker {broker} to leave ZooKeeper mode; if this persists, delete pod {cluster.PodOf(broker)}"
            : null;
    }

    /// <summary>
    /// Checks that the controllers can be deleted. They write to ZooKeeper asynchronously, and a leader or an ISR that
    /// ZooKeeper lacks could lose acknowledged records.
    /// </summary>
    /// <param name="quorum">The quorum as it was before ZooKeeper was read.</param>
    public static string? RollbackWaitReason(
        KafkaCluster cluster,
        MigrationRecord record,
        ZooKeeperView zooKeeper,
        Observed<QuorumView> quorum
    )
    {
        if (record.Phase == RevertingBrokers && cluster.BrokerIds().Except(zooKeeper.Brokers) is [var broker, ..])
            return $"broker {broker} to register in ZooKeeper";
        if (zooKeeper.MigratedOffset is not { } offset)
            return null;
        return quorum switch
        {
            Observed<QuorumView>.Known { Value.HighWatermark: var end } when offset + 1 >= end => null,
            Observed<QuorumView>.Unknown unknown =>
                $"the controllers to report whether ZooKeeper has all changes ({unknown.Reason})",
            _ => "the controllers to write their last changes to ZooKeeper",
        };
    }

    /// <summary>Checks that the finalization is approved, or that the soak time has passed.</summary>
    public static string? SoakWaitReason(
        KafkaCluster cluster,
        MigrationRecord record,
        bool isApproved,
        DateTimeOffset now
    )
    {
        if (isApproved)
            return null;
        var annotation = $"the annotation {FinalizationOperation.LineFor(MigrationPlanning.Target)}";
        if (record.Since + DurationText.TryParse(cluster.Spec.Upgrade.MigrationSoak) is not { } end)
            return annotation;
        return end > now ? $"the soak time in dual-write mode to end at {end:u}, or for {annotation}" : null;
    }
}
