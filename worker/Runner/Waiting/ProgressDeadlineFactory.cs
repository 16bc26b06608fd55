using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Worker.Runner.Waiting;

/// <summary>
/// Creates the deadlines with which changes wait for the live state to change and detect a lack of progress.
/// Thread-safe.
/// </summary>
internal sealed class ProgressDeadlineFactory(TimeProvider time, WatchCaches caches, Random random)
{
    /// <summary>
    /// The interval after which a change observes again without a watch event, because Kafka has no watch and a watch
    /// may lag. Jitter spreads out concurrent waits.
    /// </summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The delay that coalesces watch events. They arrive in bursts while nodes start, and each pass lists all objects
    /// of the cluster from the API server.
    /// </summary>
    private static readonly TimeSpan DebounceDelay = TimeSpan.FromMilliseconds(200);

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<ResourceKey, DependencyOutage> _outages = new();

    /// <inheritdoc cref="WorkerOptions.DependencyTimeout"/>
    public TimeSpan DependencyTimeout { get; init; } = WorkerOptions.DefaultDependencyTimeout;

    /// <summary>Reports whether the worker has stopped reading events; null if it reads none.</summary>
    public WorkerAssignment? Assignment { get; init; }

    /// <summary>Starts the wait of one change for its Kafka cluster, registry or Connect cluster.</summary>
    /// <param name="watched">
    /// The type whose watch events end a wait early. The events of other types do not, so that a bulk change does not
    /// wake the changes that wait for another cluster.
    /// </param>
    /// <param name="supersededToken">Canceled when a newer change of the same resource is queued.</param>
    public DependencyWait StartDependencyWait(
        ResourceKey dependency,
        ResourceType watched,
        CancellationToken supersededToken
    )
    {
        var outage = _outages.GetOrAdd(dependency, _ => new DependencyOutage(time, DependencyTimeout, Assignment));
        var deadline = caches.Find(watched) is { } cache
            ? Start(DependencyTimeout, () => cache.Version, cache.WaitForChangeAsync)
            : Start(DependencyTimeout);
        return new DependencyWait(deadline, outage, time, WaitForPollIntervalAsync)
        {
            SupersededToken = supersededToken,
        };
    }

    /// <summary>Starts a progress deadline whose waits end early after any watch event.</summary>
    /// <param name="timeout">The maximum time without progress.</param>
    public ProgressDeadline Start(TimeSpan timeout) => Start(timeout, () => caches.Version, caches.WaitForChangeAsync);

    /// <summary>Starts the deadline of a wait for pods. A bulk change of topics does not end its waits early.</summary>
    public ProgressDeadline StartRollout() =>
        Start(DependencyTimeout, () => caches.WorkloadVersion, caches.WaitForWorkloadChangeAsync);

    private ProgressDeadline Start(
        TimeSpan timeout,
        Func<long> getVersion,
        Func<long, CancellationToken, Task> waitForChange
    ) => new(time, timeout, getVersion, (version, token) => WaitForChangeAsync(waitForChange, version, token));

    private async Task WaitForChangeAsync(
        Func<long, CancellationToken, Task> waitForChange,
        long observedVersion,
        CancellationToken cancellationToken
    )
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var change = waitForChange(observedVersion, cancellation.Token);
        var hasChanged = await Task.WhenAny(change, WaitForPollIntervalAsync(cancellation.Token)) == change;
        // CancelAsync would use the thread pool, which makes the simulation nondeterministic.
#pragma warning disable VSTHRD103
        cancellation.Cancel();
#pragma warning restore VSTHRD103
        cancellationToken.ThrowIfCancellationRequested();
        if (hasChanged)
            await Task.Delay(DebounceDelay, time, cancellationToken);
    }

    /// <summary>
    /// Waits for one poll interval. This is a separate method because a canceled delay resumes WhenAny through the
    /// thread pool, and a canceled async method does not.
    /// </summary>
    private async Task WaitForPollIntervalAsync(CancellationToken cancellationToken) =>
        await Task.Delay(PollInterval * (0.75 + (0.5 * NextJitter())), time, cancellationToken);

    private double NextJitter()
    {
        lock (_gate)
            return random.NextDouble();
    }
}
