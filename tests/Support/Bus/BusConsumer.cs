using System.Runtime.ExceptionServices;

namespace GitOpsKafka.Tests.Support.Bus;

/// <summary>
/// One subscription of a consumer. It keeps a queue for each key and tracks the offset below which all events are
/// processed. Thread-safe.
/// </summary>
/// <param name="commitOffset">Receives that offset whenever an event completes.</param>
/// <param name="onFailure">Called when a handler throws.</param>
internal sealed class BusConsumer(
    long start,
    Func<BusRecord, CancellationToken, Task> handler,
    BusDelivery delivery,
    Action<long> commitOffset,
    Action onFailure
)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<ResourceKey, LinkedList<BusRecord>> _queues = [];
    private readonly SortedSet<long> _pendingOffsets = [];
    private readonly List<Task> _running = [];

    /// <summary>The offset of the next event to fetch.</summary>
    public long NextOffset { get; private set; } = start;

    public ExceptionDispatchInfo? Failure { get; private set; }

    public void Enqueue(BusRecord[] records, CancellationToken cancellationToken)
    {
        List<ResourceKey> idleKeys = [];
        lock (_lock)
        {
            foreach (var record in records)
            {
                NextOffset = record.Offset + 1;
                _pendingOffsets.Add(record.Offset);
                if (!_queues.TryGetValue(record.Key, out var queue))
                {
                    _queues[record.Key] = queue = new LinkedList<BusRecord>();
                    idleKeys.Add(record.Key);
                }

                queue.AddLast(record);
            }

            _running.RemoveAll(task => task.IsCompleted);
        }

        var started = idleKeys.ConvertAll(key => ProcessKeyAsync(key, cancellationToken));
        lock (_lock)
            _running.AddRange(started);
    }

    /// <summary>Completes when all running handlers have finished.</summary>
    public Task DrainAsync()
    {
        lock (_lock)
            return Task.WhenAll(_running);
    }

    public void ThrowIfFailed() => Failure?.Throw();

    private async Task ProcessKeyAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        try
        {
            while (Failure is null && Dequeue(key) is { } record)
            {
                await delivery.DelayAsync(cancellationToken);
                await handler(record, cancellationToken);
                if (delivery.ShouldDuplicate())
                    await handler(record, cancellationToken);
                Complete(record);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested) { }
        catch (Exception failure)
        {
            Failure ??= ExceptionDispatchInfo.Capture(failure);
            onFailure();
        }
    }

    private BusRecord? Dequeue(ResourceKey key)
    {
        lock (_lock)
        {
            var queue = _queues[key];
            if (queue.First is not { } first)
            {
                _queues.Remove(key);
                return null;
            }

            var next = first.Next is { } second && delivery.ShouldReorder() ? second : first;
            queue.Remove(next);
            return next.Value;
        }
    }

    private void Complete(BusRecord record)
    {
        lock (_lock)
        {
            _pendingOffsets.Remove(record.Offset);
            commitOffset(_pendingOffsets.Count > 0 ? _pendingOffsets.Min : NextOffset);
        }
    }
}
