using GitOpsKafka.Cli.Simulation.Time;

namespace GitOpsKafka.Tests.Support.Bus;

/// <summary>
/// An in-memory event topic: a single log that is never truncated, with an offset for each consumer group. Thread-safe.
/// </summary>
public sealed class SimulatedBus(TimeProvider clock, Random random, Trace? trace = null) : IEventPublisher
{
    private readonly Lock _lock = new();
    private readonly List<BusRecord> _log = [];
    private readonly Dictionary<string, long> _offsets = new(StringComparer.Ordinal);
    private readonly List<WakeSignal> _subscribers = [];

    /// <summary>The delivery faults. They can be changed at any time.</summary>
    public BusFaults Faults { get; set; } = new();

    /// <summary>All published events, in order.</summary>
    public IReadOnlyList<BusRecord> Records
    {
        get
        {
            lock (_lock)
                return [.. _log];
        }
    }

    public IReadOnlyList<BusRecord> RecordsOf(ResourceKey key) => [.. Records.Where(record => record.Key == key)];

    /// <summary>Returns the committed offset of a group. The group has processed every event before it.</summary>
    public long OffsetOf(string group)
    {
        lock (_lock)
            return _offsets.GetValueOrDefault(group);
    }

    /// <summary>
    /// Moves the offset of a group, as an administrator does to replay the event topic. Running consumers are not
    /// affected.
    /// </summary>
    public void Seek(string group, long offset)
    {
        lock (_lock)
            _offsets[group] = offset;
    }

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
            return Task.FromCanceled(cancellationToken);
        lock (_lock)
        {
            foreach (var published in events)
            {
                _log.Add(new BusRecord(_log.Count, clock.GetUtcNow(), published));
                trace?.Add($"bus {_log.Count - 1}: {published.EventType} {published.About}");
            }

            _subscribers.ForEach(subscriber => subscriber.Set());
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Delivers events from the group's offset until canceled. Events of one key are delivered in order, and different
    /// keys concurrently. The committed offset never passes an unfinished event, so after a crash that event and all
    /// later ones are redelivered. Each group supports one consumer.
    /// </summary>
    /// <exception cref="Exception">
    /// The first exception that the handler threw. The next subscription redelivers its event.
    /// </exception>
    public async Task SubscribeAsync(
        string group,
        Func<BusRecord, CancellationToken, Task> handler,
        CancellationToken cancellationToken
    )
    {
        var wake = new WakeSignal();
        var consumer = new BusConsumer(
            OffsetOf(group),
            handler,
            new BusDelivery(clock, random, () => Faults),
            offset => Seek(group, offset),
            wake.Set
        );
        lock (_lock)
            _subscribers.Add(wake);
        using var subscription = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            while (consumer.Failure is null && !cancellationToken.IsCancellationRequested)
            {
                Deliver(consumer, subscription.Token);
                await wake.WaitAsync(subscription.Token);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested) { }
        finally
        {
            lock (_lock)
                _subscribers.Remove(wake);
            // CancelAsync would use the thread pool and so leave the simulation loop.
#pragma warning disable VSTHRD103
            subscription.Cancel();
#pragma warning restore VSTHRD103
            await consumer.DrainAsync();
        }

        consumer.ThrowIfFailed();
    }

    private void Deliver(BusConsumer consumer, CancellationToken cancellationToken)
    {
        BusRecord[] records;
        lock (_lock)
            records = [.. _log.Skip((int)consumer.NextOffset)];
        consumer.Enqueue(records, cancellationToken);
    }
}
