using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>
/// Holds the newest metadata of one cluster, and the time of each broker's last response. No caller waits for a
/// request, and the requests rotate through the brokers, so a frozen broker delays nothing. Thread-safe.
/// </summary>
internal sealed class CanaryMetadataCache(
    ICanaryClient client,
    TimeSpan timeout,
    Func<CanaryTarget?> findTarget,
    ConcurrentTasks tasks,
    CanaryReporter reporter,
    TimeProvider time
)
{
    /// <summary>The minimum time between two refreshes, which limits the requests of all retrying probes.</summary>
    private static readonly TimeSpan MinRefreshInterval = TimeSpan.FromMilliseconds(20);

    private readonly Lock _gate = new();
    private readonly Dictionary<int, long> _respondedAt = [];
    private volatile CanaryMetadata? _current;
    private volatile ServerApiException? _lastFailure;
    private long? _refreshedAt;
    private int _nextServer;

    /// <summary>Null until a broker has responded.</summary>
    public CanaryMetadata? Current => _current;

    /// <summary>Whether the last failure was a rejection, which means that the cluster is reachable.</summary>
    public bool IsRejected => _lastFailure is { IsRejection: true };

    public string LastFailure => _lastFailure?.Message ?? "the requests timed out";

    /// <summary>Requests the metadata from the next broker or, after the last, from the bootstrap address.</summary>
    public void Refresh()
    {
        BrokerView? server;
        lock (_gate)
        {
            if (_refreshedAt is { } last && time.GetElapsedTime(last) < MinRefreshInterval)
                return;
            _refreshedAt = time.GetTimestamp();
            server = _current?.Brokers.ElementAtOrDefault(_nextServer);
            _nextServer = server is null ? 0 : _nextServer + 1;
        }

        tasks.Start(token => RequestAsync(server, token));
    }

    /// <summary>Requests the metadata from the live brokers among the given ones, to learn which respond.</summary>
    public void Query(IEnumerable<int> brokers)
    {
        foreach (var broker in _current?.Brokers.IntersectBy(brokers, broker => broker.Id) ?? [])
            tasks.Start(token => RequestAsync(broker, token));
    }

    public bool HasRespondedSince(int broker, long timestamp)
    {
        lock (_gate)
            return _respondedAt.TryGetValue(broker, out var respondedAt) && respondedAt >= timestamp;
    }

    private async Task RequestAsync(BrokerView? broker, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            var response = await client.DescribeAsync(broker, linked.Token);
            if (findTarget()?.ExternalClusterId is { } pinned && response.ClusterId != pinned)
            {
                // Without partitions, no probe starts, and those in progress have no result.
                response = new CanaryMetadata([], []);
                reporter.ReportObstacle("the address leads to a different Kafka cluster");
            }

            lock (_gate)
            {
                _current = _current?.UpdatedWith(response) ?? response;
                if (broker is not null)
                    _respondedAt[broker.Id] = time.GetTimestamp();
            }
        }
        catch (ServerApiException failure)
        {
            _lastFailure = failure;
            if (failure.IsRejection)
                reporter.ReportObstacle(failure.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            _lastFailure = null;
        }
    }
}
