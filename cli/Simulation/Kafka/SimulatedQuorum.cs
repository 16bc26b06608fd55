namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates the metadata quorum, and tracks whether a majority of the voters is up and has caught up. Nodes that were
/// formatted as initial voters vote from the start, and the others are observers until they are added. Guarded by the
/// cluster's lock.
/// </summary>
/// <param name="catchUpTime">How long a restarted node needs to catch up with the metadata log.</param>
internal sealed class SimulatedQuorum(TimeSpan catchUpTime)
{
    /// <summary>
    /// For each node that has ever been ready, the time from which it is caught up; null while it is down.
    /// </summary>
    private readonly SortedDictionary<int, DateTimeOffset?> _caughtUpAt = [];

    /// <summary>The directory with which each voter was added.</summary>
    private readonly SortedDictionary<int, DirectoryId> _voters = [];

    private readonly Dictionary<int, short> _lostDisks = [];

    private ImmutableDictionary<int, ImmutableArray<string>> _listeners = [];

    /// <summary>
    /// How often the caught-up majority was lost. The latest metadata changes may then be lost, or stall until another
    /// voter has replicated them.
    /// </summary>
    public int Losses { get; private set; }

    /// <summary>Whether a majority of the voters is down. It is false while no voters are known.</summary>
    public bool IsLost =>
        _voters.Count > 0 && _voters.Keys.Count(id => VoterCaughtUpAt(id) is not null) <= _voters.Count / 2;

    public IEnumerable<int> Voters => _voters.Keys;

    /// <summary>Returns the state of the quorum.</summary>
    /// <param name="brokers">The live brokers, which are reported as the voters if no voters are known.</param>
    public Observed<QuorumView> Describe(ImmutableArray<KafkaNode> brokers, DateTimeOffset now)
    {
        if (IsLost)
            return new Observed<QuorumView>.Unknown("the quorum leader did not respond");
        ImmutableArray<VoterView> voters =
            _voters.Count > 0
                ?
                [
                    .. _voters.Select(voter =>
                        View(voter.Key, VoterCaughtUpAt(voter.Key) <= now) with
                        {
                            Directory = voter.Value,
                        }
                    ),
                ]
                : [.. brokers.Select(broker => View(broker.Id, isCaughtUp: true))];
        var observers = _caughtUpAt
            .Where(node => node.Value is not null && !IsVoter(node.Key))
            .Select(node => View(node.Key, node.Value <= now));
        return new Observed<QuorumView>.Known(
            new QuorumView(voters.FirstOrDefault(voter => voter.Lag == 0)?.Id, voters)
            {
                Observers = [.. observers],
                Listeners = _listeners,
            }
        );
    }

    /// <returns>Always true. A failure throws an exception.</returns>
    public bool AddVoter(NewVoter voter, DateTimeOffset now)
    {
        if (_voters.ContainsKey(voter.Id))
            throw TopicRules.Rejection($"DuplicateVoter: node {voter.Id} is already a voter");
        if (!(_caughtUpAt.GetValueOrDefault(voter.Id) <= now) || voter.Directory != DirectoryOf(voter.Id))
            throw new ServerApiException(isRejection: false, $"RequestTimedOut: node {voter.Id} did not catch up");
        return _voters.TryAdd(voter.Id, DirectoryOf(voter.Id));
    }

    /// <inheritdoc cref="AddVoter"/>
    public bool RemoveVoter(int id, DirectoryId directory) =>
        _voters.TryGetValue(id, out var listed) && directory == listed && _voters.Remove(id)
            ? true
            : throw TopicRules.Rejection($"VoterNotFound: node {id} is not a voter");

    /// <summary>Discards the state when the cluster and its metadata are deleted.</summary>
    public void Reset()
    {
        _caughtUpAt.Clear();
        _voters.Clear();
    }

    /// <summary>Discards the quorum in a rollback to ZooKeeper, which ends it on purpose.</summary>
    public void Dissolve()
    {
        Losses = Math.Max(0, Losses - 1);
        Reset();
    }

    /// <summary>Gives a node a new directory. It observes until the old one is replaced. Source: KIP-853.</summary>
    public void LoseDisk(int id) => _lostDisks[id] = (short)(_lostDisks.GetValueOrDefault(id) + 1);

    public void OnNodeChanged(KafkaNode node, bool isReady, DateTimeOffset now)
    {
        if (node.Role is not ("controller" or "combined"))
            return;
        if (node.FindSetting("controller.listener.names") is { } names)
            _listeners = _listeners.SetItem(node.Id, [.. names.Split(',')]);
        var isKnown = _caughtUpAt.TryGetValue(node.Id, out var before);
        if (isKnown ? (before is not null) == isReady : !isReady)
            return;
        var hadMajority = HasMajority(now);
        // Without a majority there is no leader to catch up with. The initial voters of a new cluster are up to date
        // immediately.
        _caughtUpAt[node.Id] =
            !isReady ? null
            : hadMajority ? now + catchUpTime
            : now;
        if (!isKnown && node.IsInitialVoter)
            _voters[node.Id] = DirectoryOf(node.Id);
        if (hadMajority && !isReady && !HasMajority(now))
            Losses++;
    }

    private bool IsVoter(int id) => _voters.TryGetValue(id, out var directory) && directory == DirectoryOf(id);

    private DateTimeOffset? VoterCaughtUpAt(int id) => IsVoter(id) ? _caughtUpAt[id] : null;

    private bool HasMajority(DateTimeOffset now) =>
        _voters.Keys.Count(id => VoterCaughtUpAt(id) <= now) > _voters.Count / 2;

    private VoterView View(int id, bool isCaughtUp) =>
        new(id, isCaughtUp ? 0 : 1, isCaughtUp ? TimeSpan.Zero : null) { Directory = DirectoryOf(id) };

    private DirectoryId DirectoryOf(int id) =>
        new(new Guid(id, _lostDisks.GetValueOrDefault(id), 0, [0, 0, 0, 0, 0, 0, 0, 1]));
}
