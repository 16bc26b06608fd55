using GitOpsKafka.Core.Lag;

namespace GitOpsKafka.Clients.Lag;

/// <summary>
/// Polls the consumer lag of clusters in the background, and holds the latest snapshot of each. The clusters are
/// polled independently, so one that does not respond delays no other. Thread-safe, but only one
/// <see cref="RunAsync"/> may run at a time. See decision 0052.
/// </summary>
public sealed class ConsumerLagPoller(IKafkaAdminProvider admins, TimeProvider time, ILogger<ConsumerLagPoller> logger)
{
    /// <summary>How soon the poller notices a new or removed cluster, changed settings or a due poll.</summary>
    public static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    /// <summary>The longest wait after a failed poll, so that a cluster that has just started appears soon.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<ResourceKey, ClusterLagReader> _readers = new();
    private volatile ImmutableDictionary<ResourceKey, LagSnapshot> _snapshots = ImmutableDictionary<
        ResourceKey,
        LagSnapshot
    >.Empty;

    /// <summary>Raised after the snapshot of a cluster was replaced or removed. Handlers must not block.</summary>
    public event Action<ResourceKey>? Changed;

    /// <summary>The latest snapshot of each cluster. A cluster has none until its first poll has ended.</summary>
    public ImmutableDictionary<ResourceKey, LagSnapshot> Snapshots => _snapshots;

    /// <summary>Polls until it is canceled, and then removes all snapshots.</summary>
    /// <param name="clusters">Returns the clusters to poll. It is called once per <see cref="Tick"/>.</param>
    public async Task RunAsync(
        Func<IReadOnlyDictionary<ResourceKey, LagSettings>> clusters,
        CancellationToken cancellationToken
    )
    {
        var polls = new Dictionary<ResourceKey, ClusterPoll>();
        try
        {
            while (true)
            {
                var wanted = clusters();
                foreach (var removed in polls.Keys.Where(cluster => !wanted.ContainsKey(cluster)).ToList())
                    await StopAsync(removed, polls);
                foreach (var (cluster, settings) in wanted)
                    await PollIfDueAsync(cluster, settings, polls);
                await Task.Delay(Tick, time, cancellationToken);
            }
        }
        finally
        {
            foreach (var cluster in polls.Keys.ToList())
                await StopAsync(cluster, polls);
        }
    }

    /// <summary>Returns the time from the start of the last poll of a cluster to the start of the next.</summary>
    public TimeSpan IntervalOf(ResourceKey cluster, LagSettings settings) =>
        _snapshots.GetValueOrDefault(cluster)?.IsStale == true && RetryDelay < settings.Interval
            ? RetryDelay
            : settings.Interval;

    /// <summary>Polls one cluster, for a caller that has its own schedule. Its polls must not overlap.</summary>
    public async Task PollAsync(ResourceKey cluster, LagSettings settings, CancellationToken cancellationToken)
    {
        var reader = _readers.GetOrAdd(cluster, _ => new ClusterLagReader(admins.For(cluster), time));
        var previous = _snapshots.GetValueOrDefault(cluster);
        var previousProblem = previous?.Problem;
        var snapshot = await reader.ReadAsync(settings, cancellationToken);
        if (snapshot.Problem is not null && previousProblem is null)
            logger.LagIsIncomplete(cluster, snapshot.Problem);
        else if (snapshot.Problem is null && previousProblem is not null)
            logger.LagIsKnown(cluster);
        if (snapshot.Denied.Except(previous?.Denied ?? []).ToList() is [var first, ..] denied)
            logger.GroupsSkipped(cluster, denied.Count, first);
        Publish(cluster, snapshot);
    }

    /// <summary>Discards the snapshot and the history of a cluster that is no longer polled.</summary>
    public void Discard(ResourceKey cluster)
    {
        if (_readers.TryRemove(cluster, out _))
            Publish(cluster, null);
    }

    private async Task PollIfDueAsync(
        ResourceKey cluster,
        LagSettings settings,
        Dictionary<ResourceKey, ClusterPoll> polls
    )
    {
        if (!polls.TryGetValue(cluster, out var poll))
        {
            poll = new ClusterPoll();
            polls[cluster] = poll;
        }

        if (poll.Running is { } running)
        {
            if (!running.IsCompleted)
                return;

            // A poll handles the failures of Kafka. Any other exception is a bug, which ends the loop.
            poll.Running = null;
            await running;
        }

        if (poll.StartedAt is { } startedAt && time.GetElapsedTime(startedAt) < IntervalOf(cluster, settings))
            return;
        poll.StartedAt = time.GetTimestamp();
        poll.Running = PollAsync(cluster, settings, poll.Stopping.Token);
    }

    private async Task StopAsync(ResourceKey cluster, Dictionary<ResourceKey, ClusterPoll> polls)
    {
        var poll = polls[cluster];
        polls.Remove(cluster);
        using var stopping = poll.Stopping;

        // CancelAsync would use the thread pool, which makes the simulation nondeterministic.
#pragma warning disable VSTHRD103
        stopping.Cancel();
#pragma warning restore VSTHRD103

        // The result is discarded, so it does not matter how the poll ends.
        if (poll.Running is { } running)
            await Task.WhenAny(running);
        Discard(cluster);
    }

    private void Publish(ResourceKey cluster, LagSnapshot? snapshot)
    {
        lock (_gate)
            _snapshots = snapshot is null ? _snapshots.Remove(cluster) : _snapshots.SetItem(cluster, snapshot);
        Changed?.Invoke(cluster);
    }

    private sealed class ClusterPoll
    {
        public CancellationTokenSource Stopping { get; } = new();

        public long? StartedAt { get; set; }

        public Task? Running { get; set; }
    }
}
