using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Certificates;

/// <summary>Reports the state of certificates as metrics and warnings. Thread-safe.</summary>
internal sealed class CertificateReporter(
    CertificateMetrics metrics,
    CertificateWarnings warnings,
    CertificateLoadTracker loadTracker,
    CertificateTimes times,
    TimeProvider time
)
{
    public async Task ReportAsync(
        ResourceKey cluster,
        CertificateReconcileResult result,
        CancellationToken cancellationToken
    )
    {
        var expiries = CertificateExpiry.InUse(result.State, result.Desired, times, time.GetUtcNow());
        metrics.Set(cluster, new CertificateHealth(expiries, result.Plan.Problems));
        await warnings.WarnAsync(
            cluster,
            result,
            expiries,
            loadTracker.Update(cluster, result.Plan.NodesToReload),
            cancellationToken
        );
    }

    public void Remove(ResourceKey cluster) => metrics.Remove(cluster);
}
