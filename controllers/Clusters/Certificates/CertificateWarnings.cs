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
    WorkerAssignment assignment,
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<CertificateWarnings> logger
)
{
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromDays(1);

    /// <summary>
    /// The kubelet needs at most two minutes to update a Secret. A broker that takes this long has rejected the
    /// certificate or is down.
    /// </summary>
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromMinutes(10);

    /// <summary>Since when each node of a cluster has not loaded the certificate in its Secret.</summary>
    private readonly ConcurrentDictionary<ResourceKey, Dictionary<string, DateTimeOffset>> _pendingSince = new();
    private readonly ConcurrentDictionary<(ResourceKey Cluster, string Message), DateTimeOffset> _lastWarnedAt = new();

    public async Task WarnAsync(
        ResourceKey cluster,
        CertificateReconcileResult result,
        IEnumerable<CertificateExpiry> expiries,
        CancellationToken cancellationToken
    )
    {
        var (now, known) = (time.GetUtcNow(), _pendingSince.GetValueOrDefault(cluster) ?? []);
        var pending = result
            .Plan.NodesToReload.Distinct()
            .ToDictionary(pod => pod, pod => known.GetValueOrDefault(pod, now));
        _pendingSince[cluster] = pending;
        if (!assignment.Owns(cluster))
            return;

        foreach (var expiry in expiries.Where(expiry => expiry.IsExpiringSoon))
            await WarnOnceAsync(
                "CertificateExpires",
                $"certificate {expiry.Name} expires at {expiry.NotAfter:yyyy-MM-ddTHH:mm:ssZ} and was not renewed"
            );
        foreach (var pod in pending.Keys.Where(pod => now - pending[pod] >= OverdueAfter))
            await WarnOnceAsync(
                "CertificateNotLoaded",
                $"{pod} has not loaded its new certificate after several minutes; "
                    + "check its log for the cause, or restart it"
            );
        foreach (var problem in result.Plan.Problems)
            await WarnOnceAsync("CertificateProblem", problem.ToString());

        async Task WarnOnceAsync(string reason, string message)
        {
            if (_lastWarnedAt.TryGetValue((cluster, message), out var last) && now - last < RepeatInterval)
                return;
            _lastWarnedAt[(cluster, message)] = now;
            logger.CertificateWarning(cluster, message);
            await events.RecordAsync(result.Cluster, reason, message, isWarning: true, cancellationToken);
        }
    }
}
