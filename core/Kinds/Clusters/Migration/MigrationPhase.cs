namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>
/// The phases of a migration from ZooKeeper to KRaft. The names are stored in annotations, so they must not change.
/// Source: https://kafka.apache.org/39/operations/kraft/#zookeeper-to-kraft-migration.
/// </summary>
public enum MigrationPhase
{
    /// <summary>The cluster still runs on ZooKeeper alone, and the other changes of the commit are applied.</summary>
    Preparing,

    /// <summary>The controllers form their quorum and wait for the brokers.</summary>
    StartingControllers,

    /// <summary>The brokers register with the controllers, which then copy the metadata and take over.</summary>
    CopyingMetadata,

    /// <summary>The brokers restart in KRaft mode.</summary>
    MigratingBrokers,

    /// <summary>All nodes run in KRaft mode, and the controllers still write every change to ZooKeeper.</summary>
    DualWrite,

    /// <summary>The controllers restart without ZooKeeper. The migration can no longer be reverted.</summary>
    Finalizing,

    RemovingZooKeeper,

    Completed,

    /// <summary>In a rollback, the brokers restart in ZooKeeper mode while the controllers still lead them.</summary>
    RevertingBrokers,

    /// <summary>In a rollback, the controllers are deleted, and a broker becomes the controller again.</summary>
    RemovingControllers,

    Reverted,
}
