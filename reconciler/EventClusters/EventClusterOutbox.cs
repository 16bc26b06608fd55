using System.Diagnostics;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Reconciler.EventClusters;

/// <summary>
/// Passes the changes of the event cluster to a worker through a <see cref="RequestQueue"/>, because the event topic
/// may be unavailable. An event is queued only after it is durable in the spool. The unsent events are held only in
/// memory: after a restart, the reconciler requests the changes again. Thread-safe.
/// </summary>
internal sealed partial class EventClusterOutbox(
    EventCluster cluster,
    RequestQueueStore store,
    TimeProvider time,
    ILogger<EventClusterOutbox> logger
)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>How often an event is repeated while the spool is full, so that its reserve lasts for days.</summary>
    private static readonly TimeSpan ReserveRepeatInterval = TimeSpan.FromMinutes(5);

    private readonly Lock _sync = new();
    private readonly List<(PlatformEvent Data, string? TraceParent)> _unsent = [];
    private readonly Dictionary<(string EventId, LeaderTerm? Term), long> _publishedInReserve = [];
    private readonly ChangeSignal _added = new();
    private string? _lastProblem;

    /// <summary>
    /// Publishes a batch, and queues its events about the event cluster. If the spool is full, these events are
    /// published alone, in its reserve. Otherwise the cluster could not be repaired, and the spool would never drain.
    /// </summary>
    /// <exception cref="SpoolException">The other events of the batch were not published.</exception>
    public async Task PublishAsync(
        IEventPublisher publisher,
        IReadOnlyList<PlatformEvent> batch,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await publisher.PublishAsync(batch, cancellationToken);
        }
        catch (SpoolException failure) when (failure is not EventTooLargeException)
        {
            var urgent = TakeUrgent(batch);
            if (urgent.Count > 0)
                await publisher.PublishAsync(urgent, cancellationToken);
            Enqueue(urgent);
            throw;
        }

        Enqueue(batch);
    }

    /// <summary>Writes the unsent events to the queue until it is canceled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var version = 0L;
        while (true)
        {
            version = await _added.WaitAsync(version, cancellationToken);
            while (await SendAsync(cancellationToken) is { } problem)
            {
                if (problem != _lastProblem)
                    LogSendFailed(problem);
                _lastProblem = problem;
                await Task.Delay(RetryDelay, time, cancellationToken);
            }

            _lastProblem = null;
        }
    }

    /// <returns>Why the events were not sent; null if they were.</returns>
    private async Task<string?> SendAsync(CancellationToken cancellationToken)
    {
        (PlatformEvent Data, string? TraceParent)[] events;
        lock (_sync)
            events = [.. _unsent];
        if (events.Length == 0)
            return null;
        try
        {
            var exists = await store.UpdateAsync(
                queue => events.Aggregate(queue, (result, next) => result.Add(next.Data, next.TraceParent)),
                cancellationToken
            );
            if (!exists)
                return $"no worker has created {cluster.RequestsKey} yet";
        }
        catch (KubernetesApiException failure)
        {
            return failure.Message;
        }

        lock (_sync)
            _unsent.RemoveRange(0, events.Length);
        return null;
    }

    private void Enqueue(IReadOnlyList<PlatformEvent> published)
    {
        var carried = published.Where(data => RequestQueue.Carries(data, cluster)).ToList();
        if (carried.Count == 0)
            return;
        lock (_sync)
            _unsent.AddRange(carried.Select(data => (data, Activity.Current?.Id)));
        _added.Raise();
    }

    /// <summary>Returns the events about the event cluster, except those that a recent pass has published.</summary>
    private List<PlatformEvent> TakeUrgent(IReadOnlyList<PlatformEvent> batch)
    {
        lock (_sync)
        {
            foreach (var (id, publishedAt) in _publishedInReserve)
            {
                if (time.GetElapsedTime(publishedAt) >= ReserveRepeatInterval)
                    _publishedInReserve.Remove(id);
            }

            var now = time.GetTimestamp();
            return
            [
                .. batch.Where(data =>
                    cluster.Contains(data.About) && _publishedInReserve.TryAdd((data.EventId, LeaderTerm.Of(data)), now)
                ),
            ];
        }
    }

    [LoggerMessage(
        1400,
        LogLevel.Warning,
        "Failed to pass a change of the event cluster to a worker; retrying: {Reason}"
    )]
    private partial void LogSendFailed(string reason);
}
