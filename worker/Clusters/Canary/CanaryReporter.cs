using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>
/// Passes the results of one cluster's canary to the sinks, the metrics and the log. Disposal removes the cluster's
/// gauges. Thread-safe.
/// </summary>
internal sealed class CanaryReporter(
    ResourceKey cluster,
    IEnumerable<IProbeSink> sinks,
    CanaryMetrics metrics,
    TimeProvider time,
    ILogger logger
) : IDisposable
{
    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<int, long> _failureLoggedAt = new();
    private readonly MessageDeduplicator _obstacles = new(time);

    /// <param name="failure">Why the probe failed; null if it succeeded.</param>
    public void Report(ProbeResult result, string? failure = null)
    {
        foreach (var sink in sinks)
            sink.Record(cluster, result);
        metrics.Record(cluster, result);
        if (failure is null)
            return;
        if (_failureLoggedAt.TryGetValue(result.Broker, out var last) && time.GetElapsedTime(last) < LogInterval)
            return;
        _failureLoggedAt[result.Broker] = time.GetTimestamp();
        logger.CanaryProbeFailed(cluster, result.Broker, failure);
    }

    public void ReportLoss(CanaryPartition partition, int records)
    {
        foreach (var sink in sinks)
            sink.RecordLoss(cluster, time.GetUtcNow(), records);
        metrics.RecordLoss(cluster, partition.ServingBroker, records);
        logger.CanaryRecordsLost(cluster, records, partition.Number, partition.ServingBroker);
    }

    public void ReportCoverage(CanaryMetadata metadata) => metrics.SetCoverage(cluster, metadata);

    /// <summary>Reports a problem of the canary itself, which says nothing about the cluster's availability.</summary>
    public void ReportObstacle(string reason)
    {
        if (_obstacles.IsNew(ResourceKinds.ObjectOf(cluster), "obstacle"))
            logger.CanaryObstructed(cluster, reason);
    }

    public void ReportIncompleteAudit(string reason) => logger.CanaryRequestFailed(cluster, reason);

    public void Dispose() => metrics.RemoveCoverage(cluster);
}
