using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Migration;

/// <summary>Migrates a cluster to KRaft, or rolls that back. The target is the mode that the spec declares.</summary>
internal sealed class MigrationOperation() : OperationType("migration")
{
    private const string KRaft = "kraft";
    private const string ZooKeeper = "zookeeper";

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        if (LiveMigration.Of(cluster, observed) is not { IsOver: false })
            yield break;
        var operation = cluster.Spec.Zookeeper is null
            ? new DueOperation(KRaft, "migrate from ZooKeeper to KRaft")
            : new DueOperation(ZooKeeper, "roll the migration back to ZooKeeper");
        yield return operation with
        {
            HasStarted = true,
        };
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var phase = LiveMigration.Of(ReadableClusters.Read(live), observed)?.Phase;
        if (record.Spec.Target == KRaft)
            return phase == MigrationPhase.Completed
                ? OperationResult.Succeeded
                : OperationResult.Withdrawn("the spec declares ZooKeeper again");
        return phase is null or MigrationPhase.Reverted or MigrationPhase.Preparing
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn("the spec declares KRaft again");
    }
}
