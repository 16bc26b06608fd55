using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>Chooses the next action of self-healing for a cluster that has failed nodes. Pure.</summary>
/// <param name="failures">The failed nodes, with the controllers first.</param>
public sealed class HealingDecision(
    KubeObject live,
    ObservedState observed,
    Observed<KafkaHealthView> health,
    ImmutableArray<NodeFailure> failures
)
{
    private readonly KafkaCluster _cluster = ReadableClusters.Read(live);

    private SelfHealingPolicy Policy => _cluster.Spec.SelfHealing!;

    /// <summary>Returns the first action that can be taken, or else the first one that waits.</summary>
    public Advice? Next()
    {
        var options = failures
            .Where(failure => failure.Loss is not null)
            .Select(failure => failure.NeedsRemount ? Remount(failure) : Replace(failure))
            .Concat(failures.Where(NeedsDrain).Select(Drain))
            .ToList();
        return options.Find(advice => advice is { Delay: null, Obstacle: null }) ?? options.FirstOrDefault();
    }

    /// <summary>Returns what the automatic replacement of a node must wait for, or null.</summary>
    public string? FindReplacementObstacle(NodeFailure failure) =>
        NodeFailure.FindCommonOutage(failures)
        ?? FindDenial(GateFacts.None.WithHolds(live), failure)
        ?? failure.Doubt
        ?? NodeShutdown.Replacing(failure.Node, live, observed).FindObstacle(failure.Node.Name, health)
        ?? FindOtherRecovery();

    /// <summary>
    /// Returns what the new pod for a failed volume must wait for, or null. A node that is down has nothing to lose, so
    /// it does not wait for the other nodes, which the same outage may have stopped.
    /// </summary>
    public string? FindRemountObstacle(NodeFailure failure) =>
        FindDenial(GateFacts.None.WithRestartPauses(live), failure)
        ?? (failure.Node.IsUp ? FindReplacementObstacle(failure) : failure.Doubt);

    private Advice Remount(NodeFailure failure) =>
        Replace(failure) with
        {
            Request = ClusterRequest.Remount,
            Parameters = new RemountRequest { Pod = failure.Node.Pod!.Name, PodUid = failure.Node.Pod.Uid },
            Action = ClusterEffect.RemountVolumes.ActionFor(failure.Node.Name),
            Obstacle = FindRemountObstacle(failure),
        };

    private Advice Replace(NodeFailure failure) =>
        new(
            ClusterRequest.Replace,
            new ReplacementRequest { NodeId = failure.Node.Id },
            $"replace {failure.Node.Name}",
            failure.Loss!,
            Policy.Mode
        )
        {
            Delay = Advice.DescribeDelay(failure.LostFor, Policy.ReplaceAfter),
            Obstacle = FindReplacementObstacle(failure),
        };

    private Advice Drain(NodeFailure failure)
    {
        var request = new BalanceRequest([failure.Node.Id], []);
        return new(
            ClusterRequest.Rebalance,
            request,
            $"drain {failure.Node.Name}",
            $"{failure.Node.Name} is down",
            Policy.Mode
        )
        {
            Delay = Advice.DescribeDelay(failure.DownFor, Policy.DrainAfter),
            Obstacle = NodeFailure.FindCommonOutage(failures)
                ?? FindDenial(GateFacts.None.WithHolds(live), failure)
                ?? FindDrainObstacle(failure.Node, request),
        };
    }

    /// <summary>A broker that leaves is drained anyway, and a restart is too short to be worth a report.</summary>
    private bool NeedsDrain(NodeFailure failure) =>
        failure.Node is { IsBroker: true, IsUp: false }
        && _cluster.BrokerIds().Contains(failure.Node.Id)
        && (failure.Node.Pod?.IsFailing == true || Advice.DescribeDelay(failure.DownFor, Policy.DrainAfter) is null)
        && (
            health is not Observed<KafkaHealthView>.Known known
            || known.Value.WithoutCanary().Partitions.Any(entry => entry.Partition.Replicas.Contains(failure.Node.Id))
        );

    private string? FindDrainObstacle(NodeObjects broker, BalanceRequest request)
    {
        if (broker.Pod is { IsStarting: true, IsFailing: false, HasCrashed: false })
            return $"{broker.Name} to finish its start";
        if (
            health is not Observed<KafkaHealthView>.Known known
            || ScalePlan.PlacementOf(_cluster, live.Uid, observed) is not { } placement
        )
            return "Kafka to report its partitions";
        var moves = PartitionMovePlanning.Of(request, _cluster, placement.WithoutUnreachablePartitions(), observed);
        // A partition that has only this replica cannot move, but it must not delay the others.
        var relevant =
            moves.Plan!.Replicas == 0 && !moves.CannotDrain
                ? known.Value
                : known.Value with
                {
                    Partitions = known.Value.Partitions.RemoveAll(entry => entry.Partition.Replicas.Length == 1),
                };
        return ReplacementSafety.FindPartitionObstacle(broker, NodeObjects.Of(_cluster, observed), relevant)
            ?? (
                moves.CannotDrain ? $"another broker or more disk space ({moves.Plan!.Blocked.FirstOrDefault()})" : null
            )
            ?? (
                moves.UnavailableBrokers.IsEmpty
                    ? null
                    : $"{ScalingText.DescribeBrokers(moves.UnavailableBrokers)} to be up"
            );
    }

    private static string? FindDenial(GateFacts facts, NodeFailure failure) =>
        EffectGate.Decide(EffectClass.Reversible, facts, failure.Node.Name)?.WaitingFor;

    /// <summary>One node is repaired at a time, and a repair lasts until the node has its replicas again.</summary>
    private string? FindOtherRecovery()
    {
        var partitions = (health as Observed<KafkaHealthView>.Known)?.Value.WithoutCanary().Partitions ?? [];
        var lagging = partitions
            .SelectMany(entry => entry.Partition.Replicas.Except(entry.Partition.InSyncReplicas))
            .Except(failures.Select(failure => failure.Node.Id))
            .ToList();
        return lagging.Count == 0 ? null : $"{ScalingText.DescribeBrokers(lagging)} to catch up";
    }
}
