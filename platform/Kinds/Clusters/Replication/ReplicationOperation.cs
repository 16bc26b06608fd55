using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Replication;

/// <summary>Raises the replication of an internal topic, which is the target.</summary>
internal sealed class ReplicationOperation() : OperationType("internal-replication")
{
    public override string WayOut =>
        "A revert ends the operation, but keeps the replicas that Kafka has begun to copy.";

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed) =>
        from goal in InternalTopics.Plan(ReadableClusters.Read(live), live)?.Goals ?? []
        select new DueOperation(goal.Topic, $"raise {goal}") { HasStarted = true, State = goal };

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        record.Status.ReadState<InternalTopicGoal>() is { } goal
        && live.Status.InternalTopics.Exists(topic => topic.Name == goal.Topic && goal.IsMetBy(topic))
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn("the spec no longer requires it");
}
