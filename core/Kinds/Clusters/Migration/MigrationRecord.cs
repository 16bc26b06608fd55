using static GitOpsKafka.Core.Kinds.Clusters.Migration.MigrationPhase;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>
/// The state of a migration from ZooKeeper to KRaft. It is an annotation on the ConfigMaps and the StatefulSets of the
/// Kafka nodes, and it stays there afterward, because it has the cluster ID. Immutable. See decision 0075.
/// </summary>
/// <param name="Step">Increases with each phase, so that the newest of several copies is known.</param>
/// <param name="ClusterId">The ID that Kafka stored in ZooKeeper; empty until the controllers are created.</param>
/// <param name="Servers">The number of ZooKeeper servers.</param>
/// <param name="Controllers">The number of controllers; 0 until they are created.</param>
public sealed record MigrationRecord(MigrationPhase Phase, int Step, string ClusterId, int Servers, int Controllers)
{
    internal const string Annotation = MetadataKeys.Prefix + "migration";

    /// <summary>
    /// The annotation with the cluster ID on the PVCs of the controllers. A recreated KafkaCluster reads it from its
    /// retained volumes, because the ID of a migrated cluster does not derive from its name.
    /// </summary>
    internal const string ClusterIdAnnotation = MetadataKeys.Prefix + "cluster-id";

    /// <summary>When the phase began; null if it was never recorded.</summary>
    public DateTimeOffset? Since { get; init; }

    internal bool IsOver => Phase is Completed or Reverted;

    /// <summary>Whether ZooKeeper may lack changes, so that the cluster cannot return to it.</summary>
    internal bool IsFinal => Phase is Finalizing or RemovingZooKeeper or Completed;

    internal bool HasEnsemble => Phase is not (RemovingZooKeeper or Completed);

    internal bool HasControllers => Phase is not (Preparing or RemovingControllers or Reverted);

    /// <summary>
    /// Whether the controllers are configured to copy the metadata from ZooKeeper, and to write it back.
    /// </summary>
    internal bool AreControllersMigrating => HasControllers && !IsFinal;

    /// <summary>Whether the brokers are configured for ZooKeeper mode.</summary>
    internal bool HasZooKeeperBrokers => Phase is not (MigratingBrokers or DualWrite) && !IsFinal;

    /// <summary>
    /// Whether the brokers are configured for ZooKeeper mode, and also register with the controllers.
    /// </summary>
    internal bool HasHybridBrokers => Phase is CopyingMetadata or RevertingBrokers;

    /// <summary>
    /// Returns the annotation, or an empty string if none is needed. The first phase follows from the spec, so it is
    /// stored like the end of a rollback, and only to keep the <see cref="Step"/> of one.
    /// </summary>
    internal string Serialize() =>
        this switch
        {
            { Phase: Preparing, Step: 0 } => "",
            { Phase: Preparing or Reverted } => JsonSerializer.Serialize(
                new MigrationRecord(Reverted, Step, "", Servers, 0),
                ResourceJson.Options
            ),
            _ => JsonSerializer.Serialize(this, ResourceJson.Options),
        };
}
