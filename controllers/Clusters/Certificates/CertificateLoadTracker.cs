using System.Collections.Concurrent;
using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Certificates;

/// <summary>
/// Tracks how long nodes have not loaded the certificates in their Secrets. Thread-safe; held only in memory.
/// </summary>
internal sealed class CertificateLoadTracker(TimeProvider time)
{
    /// <summary>
    /// The kubelet needs at most two minutes to update a Secret. A broker that takes this long has rejected the
    /// certificate or is down.
    /// </summary>
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<(ResourceKey Cluster, string Pod), DateTimeOffset> _pendingSince = new();

    /// <returns>The pods that are overdue.</returns>
    public ImmutableArray<string> Update(ResourceKey cluster, ImmutableArray<string> notLoaded)
    {
        var now = time.GetUtcNow();
        foreach (
            var loaded in _pendingSince.Keys.Where(entry => entry.Cluster == cluster && !notLoaded.Contains(entry.Pod))
        )
            _pendingSince.TryRemove(loaded, out _);
        return [.. notLoaded.Where(pod => now - _pendingSince.GetOrAdd((cluster, pod), now) >= OverdueAfter)];
    }
}
