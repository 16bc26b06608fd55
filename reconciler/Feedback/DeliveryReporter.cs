using System.Diagnostics.Metrics;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Reports the deliveries to one receiver in a metric and in the log. Thread-safe.</summary>
internal sealed class DeliveryReporter
{
    private readonly Counter<long> _deliveries;
    private readonly ResourceKey _source;
    private readonly string _channel;
    private readonly ILogger _logger;
    private string? _lastFailure;

    /// <param name="channel"><c>commit_status</c> or <c>notification</c>.</param>
    public DeliveryReporter(Counter<long> deliveries, ResourceKey source, string channel, ILogger logger)
    {
        _deliveries = deliveries;
        _source = source;
        _channel = channel;
        _logger = logger;
        // Prometheus detects an increase only if it has scraped an earlier value.
        Count(0, "failed");
        Count(0, "dropped");
    }

    public void ReportDelivered()
    {
        Count(1, "delivered");
        if (Interlocked.Exchange(ref _lastFailure, null) is not null)
            _logger.FeedbackRecovered(_channel, _source);
    }

    /// <summary>Counts a failed attempt. A failure that repeats is logged once.</summary>
    public void ReportFailed(string problem)
    {
        Count(1, "failed");
        if (Interlocked.Exchange(ref _lastFailure, problem) != problem)
            _logger.FeedbackFailed(_channel, _source, problem);
    }

    public void ReportDropped(string problem)
    {
        Count(1, "dropped");
        _logger.FeedbackDropped(_channel, _source, problem);
    }

    private void Count(long count, string result) =>
        _deliveries.Add(
            count,
            new KeyValuePair<string, object?>("namespace", _source.Namespace),
            new KeyValuePair<string, object?>("source", _source.Name),
            new KeyValuePair<string, object?>("channel", _channel),
            new KeyValuePair<string, object?>("result", result)
        );
}
