using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// Gives every broker its share of the replicas. Each move goes from a broker above its share to one below, so no move
/// is wasted.
/// </summary>
internal static class ReplicaGoal
{
    // Absorbs rounding errors, because shares are fractions and counts are integers.
    private const double Epsilon = 1e-6;

    /// <returns>Whether any replica moved.</returns>
    public static bool Improve(MoveDraft draft)
    {
        var isDue = draft.NeedsBalancing(LoadMeasure.Replicas(draft));
        return BrokerPairs.Improve(draft, draft.ReplicaSurplus, IsUneven, TryMove, Epsilon);

        bool IsUneven(int from, int to) => draft.ReplicaSurplus(from) - draft.ReplicaSurplus(to) > 1 + Epsilon;

        bool TryMove(int from, int to)
        {
            if (ChoosePartition(draft, from, to, isDue) is not { } partition)
                return false;
            draft.Move(partition, from, to, MoveReasons.Replicas(draft, from, to));
            return true;
        }
    }

    /// <summary>
    /// Chooses the replica to move. It prefers a replica that needs no additional copy, then one that spreads its
    /// topic, then one that brings the disk usage of both brokers closest to their shares.
    /// </summary>
    private static int? ChoosePartition(MoveDraft draft, int from, int to, bool isDue)
    {
        var targetBytes = TargetReplicaSize(draft, from, to);
        (int Order, double Misfit, int Partition)? best = null;
        foreach (var partition in draft.Current.PartitionsOn(from))
        {
            var topic = draft.Index.Topic[partition];
            var crowding =
                2 - Math.Clamp(draft.Current.TopicReplicas(topic, from) - draft.Current.TopicReplicas(topic, to), 0, 2);
            var rank = (
                Order: (3 * draft.Current.AddedCopies(partition, from, to)) + crowding,
                Misfit: Math.Abs(draft.Index.Bytes[partition] - targetBytes),
                partition
            );
            if (
                best is { } bestSoFar
                && (rank.Order > bestSoFar.Order || (rank.Order == bestSoFar.Order && rank.CompareTo(bestSoFar) > 0))
            )
                continue;
            if (draft.CanMove(partition, from, to, isDue))
                best = rank;
        }

        return best?.Partition;
    }

    /// <summary>
    /// Returns the average replica size at which balancing the replica counts also balances the bytes.
    /// </summary>
    private static double TargetReplicaSize(MoveDraft draft, int from, int to)
    {
        var excessPerReplica = draft.ByteSurplus(from) / Math.Max(1, draft.ReplicaSurplus(from));
        var deficitPerReplica = -draft.ByteSurplus(to) / Math.Max(1, -draft.ReplicaSurplus(to));
        return (excessPerReplica + deficitPerReplica) / 2;
    }
}
