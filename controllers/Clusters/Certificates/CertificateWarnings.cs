using System.Collections.Concurrent;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Certificates;

/// <summary>
/// Warns about certificates that need manual action. Each warning is repeated once a day, and only by the worker that
/// owns the cluster. Thread-safe; the history of warnings is held only in memory.
/// </summary>
internal sealed class CertificateWarnings(
    CertificateLoadTracker loadTracker,
    WorkerAssignment assignment,
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<CertificateWarnings> logger
)
{
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromDays(1);
    private readonly ConcurrentDictionary<(ResourceKey Cluster, string Message), DateTimeOffset> _lastWarnedAt = new();

    public async Task WarnAsync(
        ResourceKey cluster,
        CertificateReconcileResult result,
        IEnumerable<CertificateExpiry> expiries,
        CancellationToken cancellationToken
    )
    {
        var overduePods = loadTracker.Update(cluster, result.Plan.NodesToReload);
        if (!assignment.Owns(cluster))
            return;

        foreach (var expiry in expiries.Where(expiry => expiry.IsExpiringSoon))
            await WarnOnceAsync(
                "CertificateExpires",
                $"certificate {expiry.Name} expires at {expiry.NotAfter:yyyy-MM-ddTHH:mm:ssZ} and was not renewed"
            );
        foreach (var pod in overduePods)
            await WarnOnceAsync(
                "CertificateNotLoaded",
                $"{pod} has not loaded its new certificate after several minutes; "
                    + "check its log for the cause, or restart it"
            );
        foreach (var problem in result.Plan.Problems)
            await WarnOnceAsync("CertificateProblem", problem.ToString());

        async Task WarnOnceAsync(string reason, string message)
        {
            var now = time.GetUtcNow();
            if (_lastWarnedAt.TryGetValue((cluster, message), out var last) && now - last < RepeatInterval)
                return;
            _lastWarnedAt[(cluster, message)] = now;
            logger.CertificateWarning(cluster, message);
            await events.RecordAsync(result.Cluster, reason, message, isWarning: true, cancellationToken);
        }
    }
}
