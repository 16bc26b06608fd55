using GitOpsKafka.Core.Balancing.Goals;

namespace GitOpsKafka.Core.Balancing.Moves;

/// <summary>The mutable plan that the goals work on. Not thread-safe.</summary>
internal sealed class MoveDraft
{
    private readonly Dictionary<(int Partition, int Home), string> _moveReasons = [];
    private readonly Dictionary<int, (int Before, string Reason)> _leaderChanges = [];
    private readonly int[] _topicReplicas;
    private readonly int[] _topicPartitions;
    private readonly double _totalReplicas;
    private readonly double[] _byteShares;
    private readonly bool _isRebalance;
    private readonly bool _mayCopy;

    public MoveDraft(Placement placement, BalanceRequest request, BalanceTolerance tolerance)
    {
        Index = new PlacementIndex(placement, request);
        Initial = new Assignment(Index);
        Current = new Assignment(Index);
        Shares = ReplicaShares.Compute(Index);
        ReplicaCount = Index.OriginalReplicas.Sum(replicas => replicas.Length);
        Tolerance = tolerance;
        _totalReplicas = Shares.Sum();
        _topicReplicas = new int[Index.Topics.Length];
        _topicPartitions = new int[Index.Topics.Length];
        var totalBytes = 0.0;
        for (var partition = 0; partition < Index.Partitions.Length; partition++)
        {
            var replicas = Index.OriginalReplicas[partition].Count(Index.CountsTowardShares);
            _topicReplicas[Index.Topic[partition]] += replicas;
            _topicPartitions[Index.Topic[partition]] +=
                Index.OriginalReplicas[partition] is [var leader, ..] && Index.CountsTowardShares(leader) ? 1 : 0;
            totalBytes += (double)Index.Bytes[partition] * replicas;
        }
        var limits = placement.Brokers.ToDictionary(broker => broker.Id, broker => broker.MaxShare);
        _byteShares = ByteShares.Compute(totalBytes, Shares, [.. Index.BrokerIds.Select(limits.GetValueOrDefault)]);

        _isRebalance = request.IsRebalance;
        _mayCopy = request.Drain.IsEmpty || !request.Fill.IsEmpty;
    }

    public PlacementIndex Index { get; }

    /// <summary>The assignment before any move. It never changes.</summary>
    public Assignment Initial { get; }

    /// <summary>The assignment after the moves that are planned so far.</summary>
    public Assignment Current { get; }

    /// <summary>The total number of replicas of all partitions.</summary>
    public int ReplicaCount { get; }

    /// <summary>The number of replicas that each broker should hold.</summary>
    public double[] Shares { get; }

    public BalanceTolerance Tolerance { get; }

    /// <summary>
    /// Returns whether a goal must act. A request to drain or fill brokers is always completed. A rebalance acts only
    /// if a broker is outside the tolerance.
    /// </summary>
    public bool NeedsBalancing(LoadMeasure measure) =>
        !_isRebalance || Index.EligibleBrokers.Any(measure.ExceedsTolerance);

    /// <summary>Returns the number of replicas of a topic that a broker should hold.</summary>
    public double TopicShare(int topic, int broker) => _topicReplicas[topic] * Shares[broker] / _totalReplicas;

    /// <summary>Returns the number of partitions of a topic that each broker should lead.</summary>
    public double TopicLeaderShare(int topic) => (double)_topicPartitions[topic] / Index.EligibleBrokers.Length;

    /// <summary>The number of partitions that each broker should lead.</summary>
    public double LeaderShare =>
        (double)Index.EligibleBrokers.Sum(broker => Current.Leaders[broker]) / Index.EligibleBrokers.Length;

    /// <summary>The bytes per second that each broker should serve.</summary>
    public double RateShare =>
        (double)Index.EligibleBrokers.Sum(broker => Current.Rate[broker]) / Index.EligibleBrokers.Length;

    /// <summary>Returns the bytes that a broker should hold.</summary>
    public double ByteShare(int broker) => _byteShares[broker];

    /// <summary>
    /// Returns the bytes that a broker holds above its share. The result is negative if the broker is below its share.
    /// </summary>
    public double ByteSurplus(int broker) => Current.Bytes[broker] - ByteShare(broker);

    /// <summary>
    /// Returns whether a count of one topic's replicas or leaders exceeds a broker's share plus the tolerance.
    /// </summary>
    public bool ExceedsTopicShare(int count, double share) =>
        count > Math.Ceiling(share - 1e-6) + Math.Max(1, Tolerance.Counts * share);

    /// <summary>
    /// Returns the number of replicas that a broker holds above its share. The result is negative if the broker is
    /// below its share.
    /// </summary>
    public double ReplicaSurplus(int broker) => Current.ReplicaCount(broker) - Shares[broker];

    /// <summary>
    /// Returns whether one replica can move between the brokers without making the replica counts less even.
    /// </summary>
    public bool CanTransferReplica(int from, int to) => ReplicaSurplus(from) - ReplicaSurplus(to) > 1 - 1e-6;

    /// <summary>
    /// Returns whether a soft goal may move this replica. If the request only drains brokers, a soft goal may only
    /// redirect replicas that move anyway.
    /// </summary>
    public bool CanMove(int partition, int from, int to, bool isDue) =>
        ((isDue && _mayCopy) || Current.AddedCopies(partition, from, to) <= 0)
        && CanReceive(partition, to)
        && Current.CanMove(partition, from, to);

    /// <summary>
    /// Returns the replicas on a broker that a soft goal may swap. If the request fills or drains brokers, these are
    /// only the replicas that move anyway, so that a swap adds no copies.
    /// </summary>
    public List<int> ExchangeablePartitions(int broker, bool isDue) =>
        isDue && _isRebalance
            ? [.. Current.PartitionsOn(broker)]
            : [.. Current.PartitionsOn(broker).Where(partition => !Current.IsOriginalBroker(partition, broker))];

    /// <summary>Returns whether a swappable replica may move to the other broker.</summary>
    public bool CanExchange(int partition, int from, int to) =>
        CanReceive(partition, to) && Current.CanMove(partition, from, to);

    /// <param name="reason">
    /// The reason for the move. It is ignored if the replica moves to a broker that another replica of the partition
    /// has left: the reason of that earlier move then applies to both.
    /// </param>
    public void Move(int partition, int from, int to, string reason)
    {
        if (Current.IsOriginalBroker(partition, from))
            _moveReasons[(partition, from)] =
                Current.IsOriginalBroker(partition, to) && _moveReasons.Remove((partition, to), out var earlier)
                    ? earlier
                    : reason;
        Current.Move(partition, from, to);
    }

    public void SetLeader(int partition, int broker, string reason)
    {
        var before = _leaderChanges.TryGetValue(partition, out var earlier)
            ? earlier.Before
            : Current.Replicas(partition)[0];
        _leaderChanges[partition] = (before, reason);
        Current.SetLeader(partition, broker);
    }

    /// <summary>
    /// Restores each preferred leader that keeps its replica, because moves may have put another replica in the first
    /// position.
    /// </summary>
    public void RestoreOriginalLeaders()
    {
        for (var partition = 0; partition < Index.Partitions.Length; partition++)
        {
            if (
                Index.OriginalReplicas[partition] is [var leader, ..]
                && Current.Replicas(partition)[0] != leader
                && Current.HasReplica(partition, leader)
                && !_leaderChanges.ContainsKey(partition)
            )
                Current.SetLeader(partition, leader);
        }
    }

    /// <summary>Returns a move for every partition whose replicas or preferred leader changed.</summary>
    public IEnumerable<PartitionMove> Moves() =>
        Enumerable.Range(0, Index.Partitions.Length).Select(ToMove).OfType<PartitionMove>();

    private bool CanReceive(int partition, int to) => Index.IsFillTarget[to] || Current.IsOriginalBroker(partition, to);

    private PartitionMove? ToMove(int partition)
    {
        var from = Index.OriginalReplicas[partition];
        var to = PreserveOrder(from, Current.Replicas(partition));
        if (to.AsSpan().SequenceEqual(from))
            return null;
        var reasons = from.Except(to).Select(originalBroker => _moveReasons[(partition, originalBroker)]);
        if (_leaderChanges.TryGetValue(partition, out var leaderChange) && leaderChange.Before != to[0])
            reasons = reasons.Append(leaderChange.Reason);
        var placed = Index.Partitions[partition];
        return new PartitionMove(
            placed.Topic,
            placed.Id,
            placed.Replicas,
            [.. to.Select(broker => Index.BrokerIds[broker])],
            Index.Bytes[partition] * to.Except(from).Count(),
            string.Join("; ", reasons.Distinct(StringComparer.Ordinal))
        );
    }

    /// <summary>
    /// Orders the new replica list. Only the first position has a meaning, so the other replicas keep their positions
    /// and new replicas fill the gaps.
    /// </summary>
    private static int[] PreserveOrder(int[] from, ReadOnlySpan<int> to)
    {
        if (to.IsEmpty)
            return [];
        var leader = to[0];
        var added = new Queue<int>(to.ToArray().Where(broker => broker != leader && !from.AsSpan(1).Contains(broker)));
        int[] kept = [.. to.ToArray().Where(broker => broker != leader)];
        return [leader, .. from.Skip(1).Select(broker => kept.Contains(broker) ? broker : added.Dequeue())];
    }
}
