namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// Tracks the load on each broker while the partitions of one topic gain or lose replicas. Not thread-safe.
/// </summary>
internal sealed class ReplicaDraft
{
    private readonly string _topic;
    private readonly ImmutableArray<PlacementBroker> _eligibleBrokers;
    private readonly Dictionary<int, string?> _racks;
    private readonly Dictionary<int, (int OfTopic, int All, long Bytes)> _loadByBroker = [];

    /// <param name="leaving">The brokers that must not receive replicas.</param>
    public ReplicaDraft(Placement placement, string topic, ImmutableSortedSet<int> leaving)
    {
        _topic = topic;
        _eligibleBrokers = [.. placement.Brokers.Where(broker => !leaving.Contains(broker.Id))];
        _racks = placement.Brokers.ToDictionary(broker => broker.Id, broker => broker.Rack);
        foreach (var partition in placement.Partitions)
        {
            foreach (var broker in partition.Replicas)
                UpdateLoad(partition, broker, 1, partition.Bytes ?? 0);
        }
    }

    /// <summary>The number of brokers that may receive replicas.</summary>
    public int EligibleBrokerCount => _eligibleBrokers.Length;

    /// <summary>
    /// Chooses the broker for an additional replica. It prefers an unused rack, then the broker with the fewest
    /// replicas of the topic, then the broker with the fewest replicas overall.
    /// </summary>
    /// <param name="replicas">The replicas that the partition has so far.</param>
    /// <returns>Null if no broker has enough disk space.</returns>
    public int? PlaceReplica(PlacedPartition partition, ImmutableArray<int> replicas)
    {
        var target = _eligibleBrokers
            .Where(broker => !replicas.Contains(broker.Id) && HasDiskSpace(partition, broker))
            .MinBy(broker => (SharesRackWith(broker.Id, replicas), LoadOf(broker.Id), broker.Id));
        if (target is null)
            return null;
        UpdateLoad(partition, target.Id, 1, partition.Bytes ?? 0);
        return target.Id;
    }

    /// <summary>
    /// Chooses the replica to remove. It prefers a replica on a broker that is being removed, then one that shares its
    /// rack with another replica. The preferred leader stays if possible, so that clients do not have to find a new
    /// leader.
    /// </summary>
    /// <param name="replicas">The replicas that the partition has so far, two or more.</param>
    public int DropReplica(PlacedPartition partition, ImmutableArray<int> replicas)
    {
        var dropped = replicas.MaxBy(broker =>
            (
                !_eligibleBrokers.Any(eligible => eligible.Id == broker),
                SharesRackWith(broker, replicas.Remove(broker)),
                broker != replicas[0],
                LoadOf(broker),
                broker
            )
        );
        // The replica's bytes still count, so that no disk exceeds its capacity in any order of the moves.
        UpdateLoad(partition, dropped, -1, 0);
        return dropped;
    }

    private (int OfTopic, int All, long Bytes) LoadOf(int broker) => _loadByBroker.GetValueOrDefault(broker);

    private bool HasDiskSpace(PlacedPartition partition, PlacementBroker broker) =>
        broker.Capacity is not { } capacity || LoadOf(broker.Id).Bytes + (partition.Bytes ?? 0) <= capacity;

    /// <summary>
    /// Returns whether the broker is in the same rack as any of the others. All brokers without a rack count as one
    /// rack, as in Kafka's own replica placement.
    /// </summary>
    private bool SharesRackWith(int broker, ImmutableArray<int> others) =>
        _racks.TryGetValue(broker, out var rack)
        && others.Any(other => _racks.TryGetValue(other, out var otherRack) && otherRack == rack);

    private void UpdateLoad(PlacedPartition partition, int broker, int delta, long bytes)
    {
        var (ofTopic, all, heldBytes) = LoadOf(broker);
        _loadByBroker[broker] = (partition.Topic == _topic ? ofTopic + delta : ofTopic, all + delta, heldBytes + bytes);
    }
}
