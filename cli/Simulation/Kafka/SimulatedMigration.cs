namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates what ZooKeeper stores during a migration to KRaft, and records each step after which real Kafka would
/// lose metadata or fail. Guarded by the cluster's lock.
/// </summary>
internal sealed class SimulatedMigration
{
    private readonly Dictionary<int, KafkaNode> _brokers = [];
    private readonly Dictionary<int, KafkaNode> _controllers = [];
    private readonly HashSet<int> _servers = [];
    private readonly List<string> _mistakes = [];
    private bool _hasEnsemble;
    private bool _hasState;
    private bool _isCopied;
    private bool _isFinalized;

    public IReadOnlyList<string> Mistakes => _mistakes;

    public bool IsAvailable => _servers.Count > 0;

    /// <summary>Whether a broker does not serve requests about the quorum.</summary>
    public bool HasZooKeeperBrokers => _brokers.Values.Any(broker => broker.UsesZooKeeper);

    public ZooKeeperView Describe(string clusterId) =>
        new(clusterId, [.. _brokers.Values.Where(broker => broker.UsesZooKeeper).Select(broker => broker.Id).Order()])
        {
            HasMigrationState = _hasState,
            MigratedOffset = _isCopied ? 1 : null,
            HasKRaftController = _isCopied,
        };

    public void Release(bool hasQuorum)
    {
        if (hasQuorum)
            _mistakes.Add("ZooKeeper was released while the controllers had a leader");
        if (_isFinalized)
            _mistakes.Add("ZooKeeper was released after the finalization");
        if (_brokers.Values.Any(broker => !broker.UsesZooKeeper))
            _mistakes.Add("ZooKeeper was released while a broker ran in KRaft mode");
        (_hasState, _isCopied) = (false, false);
    }

    public void OnNodeChanged(KafkaNode node, bool isReady, string clusterId)
    {
        if (node.IsZooKeeper)
        {
            _hasEnsemble = true;
            _ = isReady ? _servers.Add(node.Id) : _servers.Remove(node.Id);
            return;
        }

        var nodes = node.Role == "controller" ? _controllers : _brokers;
        if (!isReady)
            nodes.Remove(node.Id);
        else if (nodes.TryAdd(node.Id, node) && _hasEnsemble)
            OnStarted(node, clusterId);
    }

    public void Reset() => (_hasEnsemble, _hasState, _isCopied, _isFinalized) = (false, false, false, false);

    private void OnStarted(KafkaNode node, string clusterId)
    {
        if (node.ClusterId is { } formatted && formatted != clusterId)
            _mistakes.Add($"node {node.Id} has another cluster ID than ZooKeeper");
        if (node is { Role: "controller", IsMigrating: false })
        {
            if (!_isCopied || HasZooKeeperBrokers)
                _mistakes.Add($"controller {node.Id} finalized the migration before the brokers ran in KRaft mode");
            _isFinalized = true;
        }
        else if (node.Role == "controller")
            _hasState = true;
        else if (!node.UsesZooKeeper && !_isCopied)
            _mistakes.Add($"broker {node.Id} started in KRaft mode before the metadata was copied");
        else if (node.UsesZooKeeper && (_isFinalized || (_isCopied && !node.IsMigrating && _controllers.Count > 0)))
            _mistakes.Add($"broker {node.Id} started in a mode that the active controller does not serve");

        _isCopied |= _controllers.Count > 0 && _brokers.Count > 0 && _brokers.Values.All(broker => broker.IsMigrating);
    }
}
