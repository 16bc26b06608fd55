using System.Collections.Concurrent;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Runner;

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
    public DependencyWait StartDependencyWait(ResourceKey dependency)
    {
        var outage = _outages.GetOrAdd(dependency, _ => new DependencyOutage(time, DependencyTimeout, Assignment));
        return new DependencyWait(Start(DependencyTimeout), outage, time);
    }

    /// <summary>Starts a progress deadline.</summary>
    /// <param name="timeout">The maximum time without progress.</param>
    public ProgressDeadline Start(TimeSpan timeout) => new(time, timeout, () => caches.Version, WaitForChangeAsync);

    private async Task WaitForChangeAsync(long observedVersion, CancellationToken cancellationToken)
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var change = caches.WaitForChangeAsync(observedVersion, cancellation.Token);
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
