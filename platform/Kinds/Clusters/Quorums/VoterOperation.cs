using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quorums;

/// <summary>Adds or removes voters. The target is the desired number of voters.</summary>
internal sealed class VoterOperation() : OperationType("voter-change")
{
    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        var cluster = ClusterLayout.AddPoolsTo(ReadableClusters.Read(live), observed);
        if (VoterChange.Plan(cluster, live) is null && !NodeSplit.IsInProgress(cluster))
            yield break;
        var noun = cluster.Spec.Controllers is null ? "combined voter" : "voter";
        var count = VoterChange.DesiredVoters(cluster)?.Length ?? 0;
        yield return new DueOperation(TargetOf(cluster), $"bring the quorum to {Print.Count(count, noun)}")
        {
            HasStarted = true,
        };
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        TargetOf(ClusterLayout.AddPoolsTo(ReadableClusters.Read(live), observed)) == record.Spec.Target
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn("the spec now has other controllers");

    private static string TargetOf(KafkaCluster cluster) =>
        cluster.Spec.Controllers is { } controllers
            ? $"{controllers.Replicas}"
            : $"{VoterChange.DesiredVoters(cluster)?.Length} combined";
}
