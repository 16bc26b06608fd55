using System.Diagnostics.Metrics;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Exports the remaining validity of each certificate in seconds, which is negative after expiry. It also stores the
/// certificate problems for the cluster health checks. Thread-safe.
/// </summary>
internal sealed class CertificateMetrics
{
    public const string Name = "GitOpsKafka.Certificates";

    private readonly ConcurrentDictionary<ResourceKey, CertificateHealth> _clusters = new();
    private readonly TimeProvider _time;

    public CertificateMetrics(IMeterFactory meters, TimeProvider time)
    {
        _time = time;
        meters
            .Create(Name)
            .CreateObservableGauge(
                "gitopskafka.certificate.expiry",
                Measure,
                "s",
                "Time until a certificate expires, which is negative after it has expired"
            );
    }

    /// <returns>The last value that was set for the cluster; null if there is none.</returns>
    public CertificateHealth? Get(ResourceKey cluster) => _clusters.GetValueOrDefault(cluster);

    public void Set(ResourceKey cluster, CertificateHealth certificates) => _clusters[cluster] = certificates;

    public void Remove(ResourceKey cluster) => _clusters.TryRemove(cluster, out _);

    private IEnumerable<Measurement<double>> Measure() =>
        from cluster in _clusters
        from expiry in cluster.Value.Expiries
        let remaining = expiry.NotAfter - _time.GetUtcNow()
        select ClusterSeries.Of(cluster.Key, remaining.TotalSeconds, ("certificate", expiry.Name));
}
