using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Simulation.Kafka;

/// <summary>
/// Stores the log levels of the running nodes. A node starts with INFO, whatever its file says. Guarded by the
/// cluster's lock.
/// </summary>
internal sealed class SimulatedLoggers
{
    private static readonly ImmutableSortedDictionary<string, string> Defaults = new[]
    {
        Logging.RootLogger,
        "kafka.request.logger",
        "kafka.server.KafkaApis",
        "kafka.server.ReplicaManager",
        "org.apache.kafka.raft.KafkaRaftClient",
    }.ToImmutableSortedDictionary(name => name, _ => "INFO", StringComparer.Ordinal);

    private readonly Dictionary<int, ImmutableSortedDictionary<string, string>> _levels = [];

    public bool IsRunning(int node) => _levels.ContainsKey(node);

    public ImmutableSortedDictionary<string, string> Of(int node) => _levels[node];

    public bool Set(int node, IReadOnlyDictionary<string, string> levels)
    {
        _levels[node] = _levels[node].SetItems(levels);
        return true;
    }

    public void OnNodeChanged(int node, bool isReady) =>
        _ = isReady ? _levels.TryAdd(node, Defaults) : _levels.Remove(node);
}
