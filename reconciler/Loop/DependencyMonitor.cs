using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Observers;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Probes every server that a kind is observed in, so that the reconciler notices the end of an outage within seconds.
/// Probes run independently: a server that does not respond delays no other. Not thread-safe.
/// </summary>
internal sealed class DependencyMonitor(
    WatchCaches caches,
    IEnumerable<KindObserver> observers,
    DependencyStates states,
    TimeProvider time
)
{
    /// <summary>
    /// The time between two probes of a dependency that is down, and between two checks for due retries.
    /// </summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>The time between two probes of a dependency that is up. A worker waits out a shorter outage.</summary>
    private static readonly TimeSpan IntervalWhileUp = TimeSpan.FromSeconds(30);

    /// <summary>
    /// After a dependency recovers, the views are refreshed immediately and twice more, after this many intervals each.
    /// Retries and health checks write statuses at that time, and a status write invalidates a view.
    /// </summary>
    private const int IntervalsPerRefresh = 2;

    /// <summary>The observer that probes each kind of server. The server's own observer takes precedence.</summary>
    private readonly Dictionary<string, KindObserver> _probes = observers
        .OrderBy(observer => observer.Type != observer.ServerType)
        .DistinctBy(observer => observer.ServerType)
        .ToDictionary(observer => observer.ServerType.Kind, StringComparer.Ordinal);

    private readonly Dictionary<ResourceKey, Target> _targets = [];
    private int _refreshIntervalsLeft;

    /// <summary>Signaled when the cached views should be refreshed before the next tick.</summary>
    public WakeUpSignal RefreshViews { get; } = new(time);

    /// <summary>Runs until canceled.</summary>
    /// <param name="passes">
    /// Raised at every interval and after a dependency recovers, so that passes request the due retries.
    /// </param>
    public async Task RunAsync(ChangeSignal passes, CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            var live = _probes
                .Values.SelectMany(observer => caches.Of(observer.ServerType).Snapshot.Values)
                .Where(resource => !resource.IsTerminating)
                .ToDictionary(resource => ResourceKinds.ResourceOf(resource.Key));
            await CollectProbesAsync(live);
            foreach (var (key, resource) in live.OrderBy(entry => entry.Key))
                Check(key, resource, passes, cancellationToken);

            await Task.Delay(Interval, time, cancellationToken);
            var intervalsLeft = Interlocked.Decrement(ref _refreshIntervalsLeft);
            if (intervalsLeft < 0)
                Interlocked.CompareExchange(ref _refreshIntervalsLeft, 0, intervalsLeft);
            else if (intervalsLeft % IntervalsPerRefresh == 0)
                RefreshViews.Signal();
            passes.Raise();
        }
    }

    /// <summary>
    /// Throws the unexpected failure of a finished probe, and drops the targets that no longer exist.
    /// </summary>
    private async Task CollectProbesAsync(Dictionary<ResourceKey, KubeObject> live)
    {
        foreach (var (key, target) in _targets.Where(entry => entry.Value.Probe.IsCompleted).ToList())
        {
            var finished = target.Probe;
            target.Probe = Task.CompletedTask;
            if (!live.ContainsKey(key))
            {
                _targets.Remove(key);
                states.Remove(key);
            }

            // A probe is canceled only when an earlier run of this loop stops.
            if (!finished.IsCanceled)
                await finished;
        }
    }

    private void Check(ResourceKey key, KubeObject resource, ChangeSignal passes, CancellationToken cancellationToken)
    {
        if (!_targets.TryGetValue(key, out var target))
            _targets[key] = target = new Target { ReadyGeneration = ReadyGenerationOf(resource) };

        // The running probe writes the state.
        if (!target.Probe.IsCompleted)
            return;
        if (ReadyGenerationOf(resource) is { } generation && generation != target.ReadyGeneration)
        {
            target.ReadyGeneration = generation;
            states[key] = states[key] with { RolledOutAt = time.GetTimestamp() };
            RequestRefreshes();
        }

        if (states[key].UpSince is null || time.GetElapsedTime(target.ProbedAt) >= IntervalWhileUp)
        {
            target.ProbedAt = time.GetTimestamp();
            target.Probe = ProbeAsync(key, passes, cancellationToken);
        }
    }

    private async Task ProbeAsync(ResourceKey key, ChangeSignal passes, CancellationToken cancellationToken)
    {
        var before = states[key];
        try
        {
            await _probes[key.Kind].ProbeAsync(key, cancellationToken);
        }
        catch (ServerApiException)
        {
            // The refresh of the views logs the reason.
            states[key] = before with { IsDown = true, UpSince = null };
            return;
        }

        if (before.UpSince is not null)
            return;
        var now = time.GetTimestamp();
        states[key] = before with { IsDown = false, UpSince = now, RecoveredAt = before.IsDown ? now : null };
        RequestRefreshes();
        passes.Raise();
    }

    private void RequestRefreshes()
    {
        Interlocked.Exchange(ref _refreshIntervalsLeft, 2 * IntervalsPerRefresh);
        RefreshViews.Signal();
    }

    private static string? ReadyGenerationOf(KubeObject resource) =>
        resource.IsConditionTrue("Ready") && resource.IsStatusCurrent ? $"{resource.Uid}/{resource.Generation}" : null;

    private sealed class Target
    {
        public Task Probe { get; set; } = Task.CompletedTask;

        public long ProbedAt { get; set; }

        /// <summary>The UID and the generation that were last observed to be Ready.</summary>
        public string? ReadyGeneration { get; set; }
    }
}
