namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// A placement whose brokers, racks, topics and partitions are numbered from 0 in a canonical order, so that the order
/// of the input does not affect the plan. Immutable.
/// </summary>
internal sealed class PlacementIndex
{
    public PlacementIndex(Placement placement, BalanceRequest request)
    {
        var brokersById = placement.Brokers.ToDictionary(broker => broker.Id);
        var ids = brokersById
            .Keys.Union(placement.Partitions.SelectMany(partition => partition.Replicas))
            .Order()
            .ToList();
        var brokers = ids.Select((id, index) => (id, index)).ToDictionary(pair => pair.id, pair => pair.index);
        BrokerIds = [.. ids];
        Capacity = [.. ids.Select(id => brokersById.GetValueOrDefault(id)?.Capacity)];
        IsDrained = [.. ids.Select(request.Drain.Contains)];
        IsEligible = [.. ids.Select(id => brokersById.ContainsKey(id) && !request.Drain.Contains(id))];
        IsFillTarget = [.. ids.Select(id => request.Fill.IsEmpty || request.Fill.Contains(id))];
        Racks = [.. brokersById.Values.Select(broker => broker.Rack).Distinct().Order(StringComparer.Ordinal)];
        Rack = [.. ids.Select(id => brokersById.TryGetValue(id, out var broker) ? Racks.IndexOf(broker.Rack) : -1)];
        EligibleBrokers = [.. Enumerable.Range(0, ids.Count).Where(broker => IsEligible[broker])];
        EligibleRackCount = EligibleBrokers.Select(broker => Rack[broker]).Distinct().Count();
        Partitions =
        [
            .. placement
                .Partitions.OrderBy(partition => partition.Topic, StringComparer.Ordinal)
                .ThenBy(partition => partition.Id),
        ];
        Topics = [.. Partitions.Select(partition => partition.Topic).Distinct()];
        var topics = Topics
            .Select((topic, index) => (topic, index))
            .ToDictionary(pair => pair.topic, pair => pair.index, StringComparer.Ordinal);
        Topic = [.. Partitions.Select(partition => topics[partition.Topic])];
        Bytes = [.. Partitions.Select(partition => partition.Bytes ?? 0)];
        Rate = [.. Partitions.Select(partition => partition.BytesPerSecond ?? 0)];
        OriginalReplicas = [.. Partitions.Select(partition => partition.Replicas.Select(id => brokers[id]).ToArray())];
    }

    /// <summary>The Kafka ID of each broker.</summary>
    public ImmutableArray<int> BrokerIds { get; }

    public ImmutableArray<long?> Capacity { get; }

    public ImmutableArray<bool> IsDrained { get; }

    /// <summary>Whether each broker may hold replicas after the moves.</summary>
    public ImmutableArray<bool> IsEligible { get; }

    /// <summary>The indexes of the brokers that may hold replicas after the moves.</summary>
    public ImmutableArray<int> EligibleBrokers { get; }

    /// <summary>
    /// Whether each broker may receive replicas for a soft goal, provided that it is eligible. True for all brokers if
    /// the request names none to fill.
    /// </summary>
    public ImmutableArray<bool> IsFillTarget { get; }

    public ImmutableArray<string?> Racks { get; }

    /// <summary>The rack index of each broker, or -1 for a broker that the placement does not list.</summary>
    public ImmutableArray<int> Rack { get; }

    /// <summary>The number of racks that have an eligible broker.</summary>
    public int EligibleRackCount { get; }

    public ImmutableArray<PlacedPartition> Partitions { get; }

    public ImmutableArray<string> Topics { get; }

    /// <summary>The topic index of each partition.</summary>
    public ImmutableArray<int> Topic { get; }

    /// <summary>The size of one replica of each partition.</summary>
    public ImmutableArray<long> Bytes { get; }

    /// <summary>The bytes per second that the leader of each partition receives.</summary>
    public ImmutableArray<long> Rate { get; }

    /// <summary>The replicas of each partition before any move, with the preferred leader first.</summary>
    public ImmutableArray<int[]> OriginalReplicas { get; }

    /// <summary>
    /// Returns whether the broker's replicas are distributed among all eligible brokers. Replicas on an unlisted broker
    /// stay there and count toward no share, unless that broker is drained.
    /// </summary>
    public bool CountsTowardShares(int broker) => IsEligible[broker] || IsDrained[broker];
}
