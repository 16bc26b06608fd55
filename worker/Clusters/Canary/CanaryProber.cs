using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>
/// Starts a probe for each broker of a cluster at a fixed interval. A probe does not wait for the previous one, so an
/// outage has as many results as any other period of the same length. Thread-safe.
/// </summary>
internal sealed class CanaryProber(
    ICanaryClientFactory clients,
    IEnumerable<IProbeSink> sinks,
    CanaryMetrics metrics,
    WorkerName worker,
    TimeProvider time,
    ILogger<CanaryProber> logger
)
{
    /// <summary>The broker IDs of an external cluster are unknown until a broker has responded.</summary>
    private const int UnknownBroker = -1;

    private static readonly TimeSpan EndpointInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MetadataInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long a started cluster may take for its first response before it counts as unavailable.</summary>
    private static readonly TimeSpan BootstrapTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Probes the cluster until it is canceled. The probes that are in progress then have no result.</summary>
    /// <param name="findTarget">Returns the current state of the cluster, or null if it is being deleted.</param>
    public async Task RunAsync(
        ResourceKey cluster,
        CanarySettings settings,
        Func<CanaryTarget?> findTarget,
        CancellationToken cancellationToken
    )
    {
        using var client = clients.Create(cluster);
        using var reporter = new CanaryReporter(cluster, sinks, metrics, time, logger);
        while (!await TryRefreshEndpointAsync(cancellationToken))
            await Task.Delay(EndpointInterval, time, cancellationToken);

        await using var tasks = new ConcurrentTasks(cancellationToken);
        var metadata = new CanaryMetadataCache(client, settings.Timeout, findTarget, tasks, reporter, time);
        tasks.Start(RefreshEndpointAsync);
        tasks.Start(token => PollAsync(metadata, token));
        var context = new ProbeContext(client, metadata, reporter, settings.Timeout, time);
        await WaitForMetadataAsync(context, settings.Interval, findTarget, tasks, cancellationToken);
        await ProbeAsync(context, settings.Interval, tasks, cancellationToken);

        async Task RefreshEndpointAsync(CancellationToken token)
        {
            while (true)
            {
                await Task.Delay(EndpointInterval, time, token);
                await TryRefreshEndpointAsync(token);
            }
        }

        async Task<bool> TryRefreshEndpointAsync(CancellationToken token)
        {
            try
            {
                await client.RefreshEndpointAsync(token);
                return true;
            }
            catch (ServerApiException failure)
            {
                // A new cluster has no client certificate yet.
                if (findTarget() is { HasStarted: true })
                    reporter.ReportObstacle(failure.Message);
                return false;
            }
        }
    }

    private async Task ProbeAsync(
        ProbeContext context,
        TimeSpan interval,
        ConcurrentTasks tasks,
        CancellationToken cancellationToken
    )
    {
        // The values are unique across workers and restarts, so no other record can pass for a probe's own record.
        var prefix = $"{worker.Value} {time.GetUtcNow():O}";
        var sequence = 0L;
        var ledgers = new Dictionary<int, RecordLedger>();
        while (true)
        {
            await tasks.ReapAsync();
            var current = context.Metadata.Current!;
            context.Reporter.ReportCoverage(current);
            foreach (var partition in current.Probed)
            {
                if (!ledgers.TryGetValue(partition.Number, out var ledger) || ledger.TopicId != partition.TopicId)
                    ledgers[partition.Number] = ledger = new RecordLedger(partition.TopicId);
                tasks.Start(new CanaryProbe(context, ledger, partition, $"{prefix} {++sequence}").RunAsync);
            }

            await Task.Delay(
                current.Partitions.IsEmpty ? Min(interval, MetadataInterval) : interval,
                time,
                cancellationToken
            );
        }
    }

    /// <summary>
    /// Waits for the first response. If the cluster has run before and no broker responds, a client could not connect
    /// either, so each broker gets a failed probe in each interval.
    /// </summary>
    private async Task WaitForMetadataAsync(
        ProbeContext context,
        TimeSpan interval,
        Func<CanaryTarget?> findTarget,
        ConcurrentTasks tasks,
        CancellationToken cancellationToken
    )
    {
        DateTimeOffset? nextFailureAt = null;
        while (context.Metadata.Current is null)
        {
            await tasks.ReapAsync();
            var now = time.GetUtcNow();
            if (context.Metadata.IsRejected || findTarget() is not { HasStarted: true } target)
            {
                nextFailureAt = null;
            }
            else if (now >= (nextFailureAt ??= now + BootstrapTimeout))
            {
                nextFailureAt = now + interval;
                var reason = $"no broker has responded: {context.Metadata.LastFailure}";
                var brokers = target.Policy.AllowsReplicaMoves
                    ? Enumerable.Range(0, target.Brokers)
                    : Enumerable.Repeat(UnknownBroker, target.Brokers);
                foreach (var broker in brokers)
                    context.Reporter.Report(
                        new ProbeResult(now, broker, ProbeOutcome.ProduceFailed, null, null),
                        reason
                    );
            }

            await Task.Delay(Min(interval, MetadataInterval), time, cancellationToken);
        }
    }

    private async Task PollAsync(CanaryMetadataCache metadata, CancellationToken cancellationToken)
    {
        while (true)
        {
            metadata.Refresh();
            await Task.Delay(MetadataInterval, time, cancellationToken);
        }
    }

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;
}
