namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>Tracks the brokers that are up, and when each will have caught up. Guarded by the cluster's lock.</summary>
internal sealed class BrokerSet(TimeSpan catchUpTime)
{
    private readonly SortedDictionary<int, KafkaNode> _up = [];
    private readonly SortedDictionary<int, DateTimeOffset> _caughtUpAt = [];
    private readonly SortedSet<int> _registered = [];

    public TimeSpan CatchUpTime => catchUpTime;

    /// <summary>The brokers that are up, sorted by id.</summary>
    public ImmutableArray<KafkaNode> Live => [.. _up.Values];

    /// <summary>The brokers that have been up at some time and were not unregistered since.</summary>
    public ImmutableArray<int> Registered => [.. _registered];

    /// <summary>The nodes that do not respond, including controllers.</summary>
    public UnresponsiveNodes Unresponsive { get; } = new();

    public bool IsUp(int id) => _up.ContainsKey(id);

    public bool IsResponsive(int id) => IsUp(id) && !Unresponsive.Contains(id);

    /// <summary>Returns the ID of a broker that can serve a request.</summary>
    /// <exception cref="ServerApiException">The broker is down or does not respond.</exception>
    public int RequireResponsive(int id) =>
        IsResponsive(id) ? id : throw new ServerApiException(isRejection: false, $"broker {id} did not respond");

    /// <summary>Marks a broker as up. Returns false if it was already up.</summary>
    public bool TryAdd(KafkaNode node, DateTimeOffset now)
    {
        if (!_up.TryAdd(node.Id, node))
            return false;
        _caughtUpAt[node.Id] = now + catchUpTime;
        _registered.Add(node.Id);
        return true;
    }

    /// <summary>
    /// Restarts the catch-up of all brokers after a partition regains a leader, because followers can catch up only
    /// from a leader.
    /// </summary>
    public void RestartCatchUp(DateTimeOffset now)
    {
        foreach (var id in _up.Keys)
            _caughtUpAt[id] = now + catchUpTime;
    }

    public void Remove(int id)
    {
        _up.Remove(id);
        _caughtUpAt.Remove(id);
    }

    /// <summary>Removes a broker's registration. Like Kafka, it does so even if the broker is up.</summary>
    /// <returns>False if the broker was not registered.</returns>
    public bool Unregister(int id) => _registered.Remove(id);

    /// <summary>Simulates the loss of the metadata, after which only the brokers that are up register again.</summary>
    public void ResetRegistrations() => _registered.IntersectWith(_up.Keys);

    /// <summary>Returns the brokers that have caught up since the last call, sorted by id.</summary>
    public ImmutableArray<int> TakeCaughtUp(DateTimeOffset now)
    {
        ImmutableArray<int> caughtUp = [.. _caughtUpAt.Where(entry => entry.Value <= now).Select(entry => entry.Key)];
        foreach (var id in caughtUp)
            _caughtUpAt.Remove(id);
        return caughtUp;
    }
}
