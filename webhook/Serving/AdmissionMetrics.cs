using System.Diagnostics.Metrics;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Certificates;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// The metrics of the webhook. Labels have only fixed values, never names or field values of objects. Thread-safe.
/// </summary>
internal sealed class AdmissionMetrics
{
    public const string MeterName = "GitOpsKafka.Webhook";

    private readonly Counter<long> _requests;
    private readonly Counter<long> _unreadable;
    private readonly Counter<long> _violations;
    private readonly Histogram<double> _duration;
    private long _overloads;

    public AdmissionMetrics(IMeterFactory meters, ServingCertificate certificate, AdmissionAuditQueue auditLog)
    {
        var meter = meters.Create(MeterName);
        _requests = meter.CreateCounter<long>(
            "gitopskafka.webhook.requests",
            "{request}",
            "Number of admission requests that were handled, by webhook (validate or default)."
        );
        _unreadable = meter.CreateCounter<long>(
            "gitopskafka.webhook.unreadable",
            "{request}",
            "Number of admission requests that could not be read, by status code."
        );
        _violations = meter.CreateCounter<long>(
            "gitopskafka.webhook.violations",
            "{violation}",
            "Number of violations, by rule and severity."
        );
        // The API server's own histogram starts at 5 ms. Every response should fall into the first bucket.
        _duration = meter.CreateHistogram(
            "gitopskafka.webhook.duration",
            "s",
            "Time from receiving the request headers until the response is ready.",
            advice: new InstrumentAdvice<double>
            {
                HistogramBucketBoundaries = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5],
            }
        );
        // An observable counter is exported from startup, because Prometheus detects an increase only from a value that
        // it has scraped.
        meter.CreateObservableCounter(
            "gitopskafka.webhook.overloaded",
            () => Interlocked.Read(ref _overloads),
            "{request}",
            "Number of requests that were rejected because the queue was full."
        );
        meter.CreateObservableCounter(
            "gitopskafka.webhook.events.dropped",
            () => auditLog.Dropped,
            "{event}",
            "Number of admission events that were not written to the audit log."
        );
        meter.CreateObservableGauge(
            "gitopskafka.webhook.certificate.expiry",
            () => certificate.Current?.NotAfter.ToUnixTimeSeconds() ?? 0,
            "s",
            "Unix time at which the serving certificate expires."
        );
        meter.CreateObservableGauge(
            "gitopskafka.webhook.certificate.trusted",
            () => certificate.IsTrusted ? 1 : 0,
            description: "1 if the caBundle contains the CA of the serving certificate, otherwise 0."
        );
    }

    public void Record(ReviewResponse response, TimeSpan elapsed)
    {
        if (response.Summary is not { } summary)
        {
            _unreadable.Add(1, new KeyValuePair<string, object?>("code", response.StatusCode));
            return;
        }

        _requests.Add(
            1,
            new("operation", OperationLabel(summary.Operation)),
            new("kind", summary.Kind),
            new("allowed", summary.IsAllowed),
            new("dry_run", summary.IsDryRun),
            new("webhook", WebhookLabel(summary))
        );
        _duration.Record(
            elapsed.TotalSeconds,
            new("operation", OperationLabel(summary.Operation)),
            new("webhook", WebhookLabel(summary))
        );
        foreach (var (rule, severity) in summary.Rules)
            _violations.Add(1, new("rule", rule), new("severity", severity == Severity.Deny ? "deny" : "warn"));
    }

    /// <summary>Counts a request that was rejected without being read.</summary>
    public void RecordOverload() => Interlocked.Increment(ref _overloads);

    private static string WebhookLabel(ReviewSummary summary) => summary.IsDefaulting ? "default" : "validate";

    private static string OperationLabel(Operation operation) => operation.ToString().ToUpperInvariant();
}
