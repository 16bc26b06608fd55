using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Worker.Clusters.Certificates;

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
    public const string Problem = "CertificateProblem";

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
            await WarnAboutAsync(
                "CertificateExpires",
                $"certificate {expiry.Name} expires at {expiry.NotAfter:yyyy-MM-ddTHH:mm:ssZ} and was not renewed"
            );
        foreach (var pod in pending.Keys.Where(pod => now - pending[pod] >= OverdueAfter))
            await WarnAboutAsync(
                "CertificateNotLoaded",
                $"{pod} has not loaded its new certificate after several minutes; "
                    + "check its log for the cause, or restart it"
            );
        foreach (var problem in result.Plan.Problems)
            await WarnAboutAsync(Problem, problem.ToString());

        Task WarnAboutAsync(string reason, string message) =>
            WarnOnceAsync(result.Cluster, reason, message, cancellationToken);
    }

    public async Task WarnOnceAsync(KubeObject live, string reason, string message, CancellationToken cancellationToken)
    {
        var (cluster, now) = (ResourceKinds.ResourceOf(live.Key), time.GetUtcNow());
        if (_lastWarnedAt.TryGetValue((cluster, message), out var last) && now - last < RepeatInterval)
            return;
        _lastWarnedAt[(cluster, message)] = now;
        logger.CertificateWarning(cluster, message);
        await events.RecordAsync(live, reason, message, isWarning: true, cancellationToken);
    }
}
