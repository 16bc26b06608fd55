namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// Tracks which broker holds which replica during planning, and updates the per-broker totals as replicas move. Not
/// thread-safe.
/// </summary>
internal sealed class Assignment
{
    private readonly PlacementIndex _index;
    private readonly int[][] _replicas;
    private readonly List<int>[] _partitionsByBroker;
    private readonly int[,] _topicReplicas;
    private readonly int[,] _topicLeaders;
    private readonly long[] _peakBytes;

    public Assignment(PlacementIndex index)
    {
        _index = index;
        var brokers = index.BrokerIds.Length;
        _replicas = [.. index.OriginalReplicas.Select(replicas => replicas.ToArray())];
        _partitionsByBroker = [.. index.BrokerIds.Select(_ => new List<int>())];
        _topicReplicas = new int[index.Topics.Length, brokers];
        _topicLeaders = new int[index.Topics.Length, brokers];
        (Bytes, Leaders, Rate, _peakBytes) = (
            new long[brokers],
            new int[brokers],
            new long[brokers],
            new long[brokers]
        );
        for (var partition = 0; partition < _replicas.Length; partition++)
        {
            foreach (var broker in _replicas[partition])
                AddReplica(partition, broker);
            if (_replicas[partition] is [var leader, ..])
                CountLeader(partition, leader, 1);
        }

        Bytes.CopyTo(_peakBytes, 0);
    }

    /// <summary>The bytes on each broker.</summary>
    public long[] Bytes { get; }

    /// <summary>The number of partitions for which each broker is the preferred leader.</summary>
    public int[] Leaders { get; }

    /// <summary>The bytes per second of the partitions for which each broker is the preferred leader.</summary>
    public long[] Rate { get; }

    public int ReplicaCount(int broker) => _partitionsByBroker[broker].Count;

    /// <summary>
    /// Returns the partitions that have a replica on the broker. The list is valid only until the next move.
    /// </summary>
    public IReadOnlyList<int> PartitionsOn(int broker) => _partitionsByBroker[broker];

    /// <summary>Returns the brokers of a partition, with the preferred leader first.</summary>
    public ReadOnlySpan<int> Replicas(int partition) => _replicas[partition];

    public int TopicReplicas(int topic, int broker) => _topicReplicas[topic, broker];

    public int TopicLeaders(int topic, int broker) => _topicLeaders[topic, broker];

    public bool HasReplica(int partition, int broker) => _replicas[partition].AsSpan().Contains(broker);

    public bool IsOriginalBroker(int partition, int broker) =>
        _index.OriginalReplicas[partition].AsSpan().Contains(broker);

    /// <summary>
    /// Returns how many replica copies a move adds to the plan: 1 for a replica that has not moved yet, 0 for one that
    /// the plan already moves, and -1 for one that returns to an original broker.
    /// </summary>
    public int AddedCopies(int partition, int from, int to) =>
        (IsOriginalBroker(partition, from) ? 1 : 0) - (IsOriginalBroker(partition, to) ? 1 : 0);

    /// <summary>Returns the number of racks that a partition spans.</summary>
    public int RackCount(int partition)
    {
        var racks = 0;
        var replicas = _replicas[partition];
        for (var position = 0; position < replicas.Length; position++)
        {
            var rack = _index.Rack[replicas[position]];
            var isNew = rack >= 0;
            for (var earlier = 0; earlier < position; earlier++)
                isNew &= _index.Rack[replicas[earlier]] != rack;
            racks += isNew ? 1 : 0;
        }

        return racks;
    }

    /// <summary>Returns how a move changes the number of racks that a partition spans: 1, 0 or -1.</summary>
    public int RackGain(int partition, int from, int to)
    {
        var (before, after) = (_index.Rack[from], _index.Rack[to]);
        if (before == after)
            return 0;
        var (isLost, isGained) = (before >= 0, after >= 0);
        foreach (var broker in _replicas[partition])
        {
            isLost &= broker == from || _index.Rack[broker] != before;
            isGained &= broker == from || _index.Rack[broker] != after;
        }

        return (isGained ? 1 : 0) - (isLost ? 1 : 0);
    }

    /// <summary>
    /// Returns whether the broker has disk space for a replica of the partition. Replicas that leave the broker do not
    /// count as free space, so no disk exceeds its capacity in any order of the moves.
    /// </summary>
    public bool HasDiskSpace(int partition, int broker) =>
        _index.Capacity[broker] is not { } capacity
        || (IsOriginalBroker(partition, broker) ? Bytes : _peakBytes)[broker] + _index.Bytes[partition] <= capacity;

    /// <summary>Returns whether the move is possible without making any hard goal worse.</summary>
    public bool CanMove(int partition, int from, int to) =>
        _index.IsEligible[to]
        && !HasReplica(partition, to)
        && HasDiskSpace(partition, to)
        && RackGain(partition, from, to) >= 0;

    /// <summary>
    /// Moves a replica to another broker. The new replica takes the position of the old one in the replica list.
    /// </summary>
    public void Move(int partition, int from, int to)
    {
        var position = _replicas[partition].AsSpan().IndexOf(from);
        _replicas[partition][position] = to;
        _partitionsByBroker[from].Remove(partition);
        Bytes[from] -= _index.Bytes[partition];
        _topicReplicas[_index.Topic[partition], from]--;
        AddReplica(partition, to);
        _peakBytes[from] -= IsOriginalBroker(partition, from) ? 0 : _index.Bytes[partition];
        _peakBytes[to] += IsOriginalBroker(partition, to) ? 0 : _index.Bytes[partition];
        if (position != 0)
            return;
        CountLeader(partition, from, -1);
        CountLeader(partition, to, 1);
    }

    /// <summary>
    /// Makes the broker the preferred leader by swapping its position with that of the current preferred leader.
    /// </summary>
    public void SetLeader(int partition, int broker)
    {
        var replicas = _replicas[partition];
        var position = replicas.AsSpan().IndexOf(broker);
        CountLeader(partition, replicas[0], -1);
        CountLeader(partition, broker, 1);
        (replicas[0], replicas[position]) = (broker, replicas[0]);
    }

    private void AddReplica(int partition, int broker)
    {
        _partitionsByBroker[broker].Add(partition);
        Bytes[broker] += _index.Bytes[partition];
        _topicReplicas[_index.Topic[partition], broker]++;
    }

    private void CountLeader(int partition, int broker, int delta)
    {
        Leaders[broker] += delta;
        Rate[broker] += delta * _index.Rate[partition];
        _topicLeaders[_index.Topic[partition], broker] += delta;
    }
}
