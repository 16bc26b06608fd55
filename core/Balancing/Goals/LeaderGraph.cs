using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// A graph with an edge from each broker to the brokers that can take over leadership from it, because they hold a
/// replica of a partition that it leads. Not thread-safe.
/// </summary>
internal sealed class LeaderGraph
{
    private readonly MoveDraft _draft;
    private readonly int[,] _edgeCounts;

    public LeaderGraph(MoveDraft draft)
    {
        _draft = draft;
        _edgeCounts = new int[draft.Index.BrokerIds.Length, draft.Index.BrokerIds.Length];
        for (var partition = 0; partition < draft.Index.Partitions.Length; partition++)
            UpdateEdges(partition, 1);
    }

    /// <summary>
    /// Returns the shortest chain from a broker to the reachable broker with the fewest leaders, or null if no
    /// reachable broker has at least two leaders fewer.
    /// </summary>
    public List<int>? FindChain(int from)
    {
        var predecessors = new Dictionary<int, int> { [from] = -1 };
        var queue = new Queue<int>([from]);
        var leastLoaded = from;
        while (queue.TryDequeue(out var broker))
        {
            if (_draft.Current.Leaders[broker] < _draft.Current.Leaders[leastLoaded])
                leastLoaded = broker;
            foreach (var next in _draft.Index.EligibleBrokers)
            {
                if (_edgeCounts[broker, next] > 0 && predecessors.TryAdd(next, broker))
                    queue.Enqueue(next);
            }
        }

        if (_draft.Current.Leaders[from] - _draft.Current.Leaders[leastLoaded] < 2)
            return null;
        var chain = new List<int>();
        for (var broker = leastLoaded; broker >= 0; broker = predecessors[broker])
            chain.Add(broker);
        chain.Reverse();
        return chain;
    }

    /// <summary>
    /// Shifts leadership along the chain, so that the first broker leads one partition fewer and the last broker one
    /// more.
    /// </summary>
    public void ShiftLeadership(List<int> chain)
    {
        var reason = MoveReasons.Leaders(_draft, chain[0], chain[^1]);
        for (var position = chain.Count - 2; position >= 0; position--)
        {
            var partition = ChoosePartition(chain[position], chain[position + 1]);
            UpdateEdges(partition, -1);
            _draft.SetLeader(partition, chain[position + 1], reason);
            UpdateEdges(partition, 1);
        }
    }

    /// <summary>
    /// Chooses a partition of the topic in which the source broker's leader count exceeds the target broker's the most.
    /// </summary>
    private int ChoosePartition(int from, int to) =>
        LeaderExchange
            .TransferablePartitions(_draft, from, to)
            .MinBy(partition =>
                (
                    _draft.Current.TopicLeaders(_draft.Index.Topic[partition], to)
                        - _draft.Current.TopicLeaders(_draft.Index.Topic[partition], from),
                    partition
                )
            );

    private void UpdateEdges(int partition, int delta)
    {
        var replicas = _draft.Current.Replicas(partition);
        for (var position = 1; position < replicas.Length; position++)
            _edgeCounts[replicas[0], replicas[position]] += delta;
    }
}
