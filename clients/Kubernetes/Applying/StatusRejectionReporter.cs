using System.Diagnostics.Metrics;
using System.Net;

namespace GitOpsKafka.Clients.Kubernetes.Applying;

/// <summary>
/// Reports the status writes that the API server rejects, because an outdated status cannot report that itself. It
/// counts every rejection. It logs the first one of a resource and records a Kubernetes event, and repeats both when
/// that event has expired. The caller still gets the exception. Thread-safe.
/// </summary>
internal sealed class StatusRejectionReporter(
    KubernetesEventAuthor author,
    IMeterFactory meters,
    TimeProvider time,
    ILogger<StatusRejectionReporter> logger
)
{
    private const int MaxReportsPerMinute = 10;

    /// <summary>The default of the API server's <c>--event-ttl</c>.</summary>
    private static readonly TimeSpan EventLifetime = TimeSpan.FromHours(1);

    private static readonly string[] SchemaProblems =
    [
        "not declared in schema",
        "failed to create typed",
        "failed to convert",
    ];

    private readonly Queue<DateTimeOffset> _recentReports = new();
    private readonly ConcurrentDictionary<(ObjectKey Key, string Manager), DateTimeOffset> _reportedAt = new();
    private readonly Counter<long> _rejections = meters
        .Create(ApiMeter.Name)
        .CreateCounter<long>(
            "gitopskafka.kubernetes.status.rejections",
            "{write}",
            "Status writes that the API server rejected. The status of such a resource is outdated."
        );
    private long _nextCleanupTicks;

    /// <summary>Returns a client whose status writes are reported.</summary>
    public IKubernetesApi Observe(IKubernetesApi kubernetes) => new ObservedKubernetes(kubernetes, this);

    /// <summary>
    /// The API server responds with 500 to a field that an outdated CRD does not declare, but also to an etcd timeout.
    /// </summary>
    private static bool IsRejection(KubernetesApiException failure) =>
        failure is { IsRejection: true, Status: not HttpStatusCode.NotFound }
        || (
            failure.Status == HttpStatusCode.InternalServerError
            && SchemaProblems.Any(text => failure.Message.Contains(text, StringComparison.Ordinal))
        );

    /// <summary>A fault that affects all resources must not flood the API server with events.</summary>
    private bool TryBeginReport(ObjectKey key, string manager)
    {
        var now = time.GetUtcNow();
        lock (_recentReports)
        {
            while (_recentReports.TryPeek(out var oldest) && now - oldest >= TimeSpan.FromMinutes(1))
                _recentReports.Dequeue();
            if (_recentReports.Count >= MaxReportsPerMinute || !_reportedAt.TryAdd((key, manager), now))
                return false;
            _recentReports.Enqueue(now);
            return true;
        }
    }

    private async Task<KubeObject> WatchAsync(
        Task<KubeObject> write,
        KubeObject subject,
        string manager,
        IKubernetesApi kubernetes,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var written = await write;
            _reportedAt.TryRemove((subject.Key, manager), out _);
            return written;
        }
        catch (KubernetesApiException rejection) when (IsRejection(rejection))
        {
            _rejections.Add(1, new KeyValuePair<string, object?>("kind", subject.Key.Type.Kind));
            RemoveExpired();
            if (TryBeginReport(subject.Key, manager))
                await ReportAsync(subject, rejection, kubernetes, cancellationToken);
            throw;
        }
    }

    private async Task ReportAsync(
        KubeObject subject,
        KubernetesApiException rejection,
        IKubernetesApi kubernetes,
        CancellationToken cancellationToken
    )
    {
        logger.StatusRejected(subject.Key, rejection.Message);
        var message = StatusRejection.Describe(rejection.Message);
        try
        {
            var warning = author.Build(subject, StatusRejection.Reason, message, isWarning: true, time.GetUtcNow());
            await kubernetes.CreateAsync(warning, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            logger.StatusRejectionEventFailed(subject.Key, failure.Message);
        }
    }

    /// <summary>Also drops deleted resources. It scans at most once a minute, because all writes may fail.</summary>
    private void RemoveExpired()
    {
        var now = time.GetUtcNow();
        if (now.UtcTicks < Interlocked.Read(ref _nextCleanupTicks))
            return;
        Interlocked.Exchange(ref _nextCleanupTicks, now.AddMinutes(1).UtcTicks);
        foreach (var report in _reportedAt.Where(report => now - report.Value >= EventLifetime))
            _reportedAt.TryRemove(report);
    }

    private sealed class ObservedKubernetes(IKubernetesApi inner, StatusRejectionReporter reporter)
        : DelegatingKubernetesApi(inner)
    {
        /// <remarks>The status of the reconciler's own source is stored in a ConfigMap.</remarks>
        public override Task<KubeObject> ApplyAsync(
            KubeObject desired,
            ApplyOptions options,
            CancellationToken cancellationToken
        )
        {
            var write = base.ApplyAsync(desired, options, cancellationToken);
            return options.FieldManager == MetadataKeys.StatusManager
                ? reporter.WatchAsync(write, desired, options.FieldManager, this, cancellationToken)
                : write;
        }

        public override Task<KubeObject> ApplyStatusAsync(
            KubeObject desired,
            ApplyOptions options,
            CancellationToken cancellationToken
        )
        {
            var write = base.ApplyStatusAsync(desired, options, cancellationToken);
            // kubectl describe finds an event by the UID, which a desired status may lack.
            var subject = options.Live ?? desired;
            return reporter.WatchAsync(write, subject, options.FieldManager, this, cancellationToken);
        }
    }
}
