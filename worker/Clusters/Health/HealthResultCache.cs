namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>
/// Holds the latest health check results for the status, by UID of the KafkaCluster. They are held only in memory, and
/// the status persists them. Thread-safe.
/// </summary>
internal sealed class HealthResultCache
{
    private readonly ConcurrentDictionary<string, ImmutableArray<CheckResult>> _results = new(StringComparer.Ordinal);

    /// <summary>Raised with the UID when the results differ from the previous ones.</summary>
    public event Action<string>? Changed;

    /// <returns>Null before the first check, and while another worker owns the cluster.</returns>
    public ImmutableArray<CheckResult>? Get(string uid) => _results.TryGetValue(uid, out var results) ? results : null;

    public void Set(string uid, ImmutableArray<CheckResult> results)
    {
        if (Get(uid) is { } previous && previous.SequenceEqual(results))
            return;
        _results[uid] = results;
        Changed?.Invoke(uid);
    }

    /// <summary>Removes the results of a cluster that was deleted or that another worker owns.</summary>
    public void Remove(string uid) => _results.TryRemove(uid, out _);
}
