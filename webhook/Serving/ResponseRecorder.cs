using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>Records each response in the metrics and the log. Thread-safe.</summary>
internal sealed class ResponseRecorder(AdmissionMetrics metrics, ILogger<ResponseRecorder> logger)
{
    public void Record(ReviewResponse response, TimeSpan elapsed)
    {
        metrics.Record(response, elapsed);
        if (response.Summary is not { } summary)
            logger.ReviewUnreadable(response.StatusCode);
        else if (!summary.IsDefaulting)
            Record(summary);
    }

    private void Record(ReviewSummary summary)
    {
        var key = $"{summary.Kind}/{summary.Namespace}/{summary.Name}";
        if (!summary.IsAllowed)
            logger.ReviewDenied(summary.Operation, key, JoinRuleIds(summary, Severity.Deny), summary.IsDryRun);
        else if (logger.IsEnabled(LogLevel.Debug))
            logger.ReviewAllowed(summary.Operation, key, JoinRuleIds(summary, Severity.Warn), summary.IsDryRun);
    }

    private static string JoinRuleIds(ReviewSummary summary, Severity severity) =>
        string.Join(
            ',',
            summary
                .Rules.Where(rule => rule.Severity == severity)
                .Select(rule => rule.RuleId)
                .Distinct(StringComparer.Ordinal)
        );
}
