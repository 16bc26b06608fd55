using System.Threading.Channels;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Publishes admission events to the audit log through a queue, so that no response waits for it. If the queue is full,
/// events are dropped and counted. Thread-safe.
/// </summary>
/// <param name="publisher">Null if the audit log is not configured, in which case events are discarded.</param>
internal sealed class AdmissionAuditQueue(ILogger<AdmissionAuditQueue> logger, IEventPublisher? publisher = null)
    : BackgroundService
{
    /// <summary>The maximum number of queued events. Each takes about half a kilobyte.</summary>
    public const int Capacity = 10_000;

    private const int BatchSize = 256;

    private readonly Channel<PlatformEvent> _queue = Channel.CreateBounded<PlatformEvent>(
        new BoundedChannelOptions(Capacity) { SingleReader = true }
    );
    private long _dropped;

    /// <summary>The number of events that were dropped since startup.</summary>
    public long Dropped => Interlocked.Read(ref _dropped);

    /// <summary>Queues an event without blocking.</summary>
    public void Enqueue(PlatformEvent.AdmissionReviewed auditEvent)
    {
        if (publisher is not null && !_queue.Writer.TryWrite(auditEvent))
            Interlocked.Increment(ref _dropped);
    }

    /// <summary>Publishes the queued events, and then stops.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        _queue.Writer.TryComplete();
        await (ExecuteTask ?? Task.CompletedTask)
            .WaitAsync(cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var isFailing = false;
        while (publisher is not null && await _queue.Reader.WaitToReadAsync(stoppingToken))
        {
            var batch = TakeBatch();
            try
            {
                await publisher.PublishAsync(batch, stoppingToken);
                isFailing = false;
            }
            catch (Exception exception) when (exception is not OperationCanceledException)
            {
                Interlocked.Add(ref _dropped, batch.Count);
                if (!isFailing)
                    logger.AuditEventsDropped(exception);
                isFailing = true;
            }
        }
    }

    private List<PlatformEvent> TakeBatch()
    {
        var batch = new List<PlatformEvent>();
        while (batch.Count < BatchSize && _queue.Reader.TryRead(out var auditEvent))
            batch.Add(auditEvent);
        return batch;
    }
}
