using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Sla;

/// <summary>Holds the probe results of the clusters that this worker measures. Thread-safe.</summary>
internal sealed class ProbeRecorder(TimeProvider time) : IProbeSink
{
    private readonly ConcurrentDictionary<ResourceKey, ClusterProbes> _clusters = new();

    /// <summary>The measured clusters, sorted by key.</summary>
    public IEnumerable<ClusterProbes> All => _clusters.Values.OrderBy(probes => probes.Cluster);

    public void Record(ResourceKey cluster, ProbeResult result) => For(cluster).Add(result, time.GetUtcNow());

    public void RecordLoss(ResourceKey cluster, DateTimeOffset detectedAt, int records) =>
        For(cluster).AddLoss(detectedAt, records);

    /// <returns>Null if the resource is not a cluster that this worker measures.</returns>
    public ClusterProbes? Find(ResourceKey resource) => _clusters.GetValueOrDefault(resource);

    public ClusterProbes For(ResourceKey cluster) => _clusters.GetOrAdd(cluster, key => new ClusterProbes(key));

    public void Remove(ClusterProbes probes) => _clusters.TryRemove(KeyValuePair.Create(probes.Cluster, probes));

    /// <summary>
    /// Starts to count the probes of a cluster. The cost does not depend on the number of probes, because every change
    /// of a commit has a counter.
    /// </summary>
    /// <returns>A function that returns the probes that have completed since this call.</returns>
    public Func<ProbeTotals> StartCounting(ResourceKey cluster)
    {
        if (Find(cluster) is not { } probes)
            return () => Find(cluster)?.Total ?? ProbeTotals.Empty;
        var before = probes.Total;
        return () => probes.Total.Subtract(before);
    }
}
