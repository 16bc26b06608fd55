using System.Collections.Concurrent;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>
/// Holds the cluster ids that Kafka generated and reported, by UID of the KafkaCluster. They are held only in memory,
/// and the status persists them. Thread-safe.
/// </summary>
internal sealed class ClusterIdCache
{
    private readonly ConcurrentDictionary<string, string> _ids = new(StringComparer.Ordinal);

    /// <summary>Raised with the UID after an id is set.</summary>
    public event Action<string>? Changed;

    public string? Get(string uid) => _ids.GetValueOrDefault(uid);

    public void Set(string uid, string clusterId)
    {
        _ids[uid] = clusterId;
        Changed?.Invoke(uid);
    }
}
