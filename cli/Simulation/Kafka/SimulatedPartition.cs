using GitOpsKafka.Cli.Simulation.Kafka.Replicas;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates the replicas, the ISR and the leader of one partition. Unclean leader election is disabled.
/// </summary>
internal sealed class SimulatedPartition(PartitionId key, ImmutableArray<int> replicas, BrokerSet brokers)
{
    private ImmutableArray<int> _replicas = replicas;
    private ImmutableArray<int> _inSync = replicas;
    private ImmutableArray<int> _eligible = [];
    private int? _leader = replicas[0];
    private SimulatedReassignment? _reassignment;
    private SimulatedReassignment? _reportedReassignment;

    public PartitionId Key => key;

    public int Id => key.Number;

    /// <summary>Increases with each election.</summary>
    public int LeaderEpoch { get; private set; }

    public SimulatedLog Log => field ??= new SimulatedLog();

    public StoredRecords Records { get; } = new();

    public PartitionView View => new(Id, _leader, _replicas, _inSync);

    /// <summary>The reassignment in progress; null if there is none.</summary>
    public ReassignmentView? Reassignment =>
        _reassignment is null ? null : new(key, _replicas, _reassignment.Adding, _reassignment.Removing);

    public int CountLiveInSync() => _inSync.Count(brokers.IsUp);

    /// <summary>Removes a stopped broker from the ISR, and elects a new leader if needed.</summary>
    /// <param name="minInSync">
    /// The minimum ISR size. Replicas whose departure leaves the ISR below it are eligible to lead when the ISR is
    /// empty. Null if eligible leader replicas are disabled; the last replica then stays in the ISR while it is down.
    /// </param>
    public void OnBrokerDown(int broker, int? minInSync)
    {
        if (_inSync.Contains(broker) && (minInSync is not null || _inSync.Length > 1))
        {
            // While the ISR was large enough, Kafka acknowledged records that the replicas that left earlier do not
            // have.
            _eligible =
                minInSync is null ? []
                : _inSync.Length >= minInSync ? [broker]
                : _eligible.Add(broker);
            _inSync = _inSync.Remove(broker);
        }

        if (_leader == broker)
            ElectLeader();
    }

    /// <summary>
    /// Clears the eligible leader replicas. Only current ISR members can lead afterward, so a partition with an empty
    /// ISR stays leaderless even if its brokers return.
    /// </summary>
    public void ClearEligibleLeaders() => _eligible = [];

    /// <summary>
    /// Elects a leader for a leaderless partition immediately after a broker starts, if a replica is allowed to lead.
    /// </summary>
    /// <returns>True if the partition was leaderless and now has a leader.</returns>
    public bool TryRegainLeader()
    {
        if (_leader is not null)
            return false;
        ElectLeader();
        return _leader is not null;
    }

    /// <summary>Adds a broker that has caught up to the ISR, if the partition has a leader.</summary>
    public void Rejoin(int broker)
    {
        if (
            _leader is not null
            && _replicas.Contains(broker)
            && !_inSync.Contains(broker)
            && _reassignment?.Adding.Contains(broker) != true
        )
            _inSync = _inSync.Add(broker);
    }

    /// <summary>Starts a reassignment, which replaces any reassignment in progress.</summary>
    /// <param name="completesAt">The time at which the added replicas will have copied all data.</param>
    public void StartReassignment(ImmutableArray<int> target, DateTimeOffset now, DateTimeOffset completesAt)
    {
        CancelReassignment();
        _reassignment = new SimulatedReassignment(
            target,
            [.. target.Except(_replicas)],
            [.. _replicas.Except(target)],
            _replicas,
            now,
            completesAt
        );
        _replicas = [.. target, .. _reassignment.Removing];
        if (_reassignment.Adding.IsEmpty)
            CompleteReassignmentIfDue(completesAt);
    }

    /// <summary>Returns the fraction of the partition that a replica on this broker has, from 0 to 1.</summary>
    public double CopiedFraction(int broker, DateTimeOffset now) =>
        _reassignment?.Adding.Contains(broker) == true && _reassignment.CompletesAt > _reassignment.StartedAt
            ? Math.Min(1, (now - _reassignment.StartedAt) / (_reassignment.CompletesAt - _reassignment.StartedAt))
            : 1;

    /// <summary>
    /// Detects a reassignment that blocks writes. Kafka caps the minimum ISR size at the replica count, including
    /// replicas that are still being copied, so adding replicas can raise the effective minimum above the ISR size.
    /// </summary>
    /// <param name="minInSync">The configured <c>min.insync.replicas</c>.</param>
    /// <returns>True once for each reassignment that has this effect.</returns>
    public bool StartsRejectingWrites(int minInSync)
    {
        if (
            _reassignment is not { Adding.IsEmpty: false } reassignment
            || ReferenceEquals(_reportedReassignment, reassignment)
        )
            return false;
        var inSync = CountLiveInSync();
        if (
            inSync >= Math.Min(minInSync, _replicas.Length)
            || inSync < Math.Min(minInSync, _replicas.Length - reassignment.Adding.Length)
        )
            return false;
        _reportedReassignment = reassignment;
        return true;
    }

    /// <summary>Cancels the reassignment and restores the original replicas.</summary>
    public void CancelReassignment()
    {
        if (_reassignment is null)
            return;
        var (original, adding) = (_reassignment.Original, _reassignment.Adding);
        _reassignment = null;
        SetReplicas(original, [.. _inSync.Except(adding)]);
    }

    /// <summary>
    /// Completes the reassignment if it is due, all added replicas are up, and a target replica is in sync. Source:
    /// <c>PartitionReassignmentReplicas.maybeCompleteReassignment</c>.
    /// </summary>
    public void CompleteReassignmentIfDue(DateTimeOffset now)
    {
        if (
            _reassignment is null
            || now < _reassignment.CompletesAt
            || _leader is null
            || !_reassignment.Adding.All(brokers.IsUp)
        )
            return;
        var target = _reassignment.Target;
        ImmutableArray<int> inSync = [.. _inSync.Union(_reassignment.Adding).Intersect(target)];
        if (inSync.IsEmpty)
            return;
        _reassignment = null;
        SetReplicas(target, inSync);
    }

    /// <summary>Elects the preferred leader. Returns false if it is down or not in sync.</summary>
    public bool TryElectPreferredLeader()
    {
        if (!_inSync.Contains(_replicas[0]) || !brokers.IsUp(_replicas[0]))
            return false;
        if (_leader != _replicas[0])
            LeaderEpoch++;
        _leader = _replicas[0];
        return true;
    }

    /// <summary>Simulates an unclean election of a leader that lacks the newest records.</summary>
    public void LoseRecords(int records)
    {
        Log.Truncate(records);
        LeaderEpoch++;
    }

    private void SetReplicas(ImmutableArray<int> assigned, ImmutableArray<int> inSync)
    {
        (_replicas, _inSync) = (assigned, inSync);
        if (_leader is not { } leader || !_inSync.Contains(leader))
            ElectLeader();
    }

    private void ElectLeader()
    {
        LeaderEpoch++;
        var candidates = _inSync.IsEmpty ? _eligible : _inSync;
        _leader = _replicas
            .Where(replica => candidates.Contains(replica) && brokers.IsUp(replica))
            .Select(replica => (int?)replica)
            .FirstOrDefault();
        if (_inSync.IsEmpty && _leader is { } elected)
            _inSync = [elected];
    }
}
