using System.Diagnostics;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Clients.Bus.Spooling;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Network;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Publishes events to the event topic through a durable local spool. <see cref="PublishAsync"/> returns when the
/// events are on disk. A background loop sends them to Kafka in order and exactly once, even across crashes of this
/// process or of brokers. The publisher keeps accepting events while Kafka is unreachable. Thread-safe.
/// </summary>
public sealed class KafkaEventPublisher : BackgroundService, IEventPublisher
{
    /// <summary>The space beyond the limit of the spool for the events that a repair of the event cluster needs.</summary>
    private const long ReserveBytes = 16L << 20;

    private static readonly Backoff Backoff = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(5));

    private readonly ChangeSignal _wakeSignal = new();
    private readonly BusOptions _options;
    private readonly PublisherName _name;
    private readonly TimeProvider _time;
    private readonly BusMetrics _metrics;
    private readonly ILogger _logger;
    private readonly EventSpool _spool;
    private readonly BusClientFactory _clients;
    private readonly AuditLogReader _reader;
    private readonly BusConnection? _connection;
    private volatile int _maxEventBytes;

    /// <param name="connection">The connection to the managed event cluster; null for an external Kafka.</param>
    /// <exception cref="SpoolException">Another process uses the spool directory.</exception>
    public KafkaEventPublisher(
        BusOptions options,
        PublisherName name,
        TimeProvider time,
        BusMetrics metrics,
        ILoggerFactory loggers,
        BusConnection? connection = null
    )
    {
        (_options, _name, _time, _metrics, _logger) = (
            options,
            name,
            time,
            metrics,
            loggers.CreateLogger<KafkaEventPublisher>()
        );
        _spool = EventSpool.Open(options.SpoolDirectory, name.Role, options.MaxSpoolBytes, _logger);
        _connection = connection;
        _clients = new BusClientFactory(options, _logger, () => connection?.Current?.Endpoint);
        _reader = new AuditLogReader(_clients, loggers.CreateLogger<AuditLogReader>());
        _maxEventBytes = options.MaxEventBytes;
        metrics.ObservePending(() => _spool.PendingCount);
    }

    /// <summary>
    /// The newest link of this producer's chain. This is the value to record outside the event topic.
    /// </summary>
    public ChainHead Head => _spool.Head;

    /// <summary>The number of events in the spool that Kafka has not confirmed.</summary>
    public int PendingCount => _spool.PendingCount;

    /// <inheritdoc cref="EventSpool.IsFull"/>
    public bool IsSpoolFull => _spool.IsFull;

    /// <summary>
    /// Whether events are sent to Kafka as they are published. False while Kafka is unreachable, and during recovery
    /// after a start.
    /// </summary>
    public bool IsConnected { get; private set; }

    /// <exception cref="SpoolException">
    /// No event was published. See also <see cref="EventTooLargeException"/>.
    /// </exception>
    public async Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (events.Count == 0)
            return;
        var isUrgent = _connection is not null && events.All(data => _connection.Cluster.Contains(data.About));
        try
        {
            await _spool.AppendAsync(head => Seal(events, head), isUrgent ? ReserveBytes : 0);
        }
        finally
        {
            _wakeSignal.Raise();
        }

        _metrics.RecordPublished(events.Count);
    }

    /// <summary>Completes when Kafka has confirmed all events that were published before this call.</summary>
    public Task FlushAsync(CancellationToken cancellationToken) =>
        _spool.WhenConfirmedAsync(_spool.Head.Sequence, cancellationToken);

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await FlushBeforeStopAsync(cancellationToken);
        await base.StopAsync(cancellationToken);
    }

    public override void Dispose()
    {
        base.Dispose();
        _spool.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var (retries, retryDelay) = (0, Backoff.First);
        var isBatching = true;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (_connection is null)
                    await _clients.RunUntilChangedAsync(token => ConnectAsync(isBatching, token), _time, stoppingToken);
                else
                    await ConnectToEventClusterAsync(_connection, isBatching, stoppingToken);
                (retries, retryDelay) = (0, Backoff.First);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (SpoolException)
            {
                // Terminate the process. After the restart, the spool is recovered from what the disk contains.
                throw;
            }
            catch (Exception exception) when (EventSizeLimit.IsExceeded(exception) && !isBatching)
            {
                retryDelay = Backoff.Max;
                IsConnected = false;
                _logger.EventRejectedAsTooLarge(_options.Topic, PendingCount, EventSizeLimit.RequiredBy(_options));
            }
            catch (Exception exception)
            {
                // Kafka applies the size limit to a whole batch, so the events may still fit individually.
                isBatching &= !EventSizeLimit.IsExceeded(exception);
                retries = IsConnected ? 0 : retries + 1;
                retryDelay = Backoff.Delay(retries);
                IsConnected = false;
                _logger.BusFailed(exception, _spool.PendingCount, (long)retryDelay.TotalMilliseconds);
            }

            await Task.Delay(retryDelay, _time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ConnectToEventClusterAsync(
        BusConnection connection,
        bool isBatching,
        CancellationToken cancellationToken
    )
    {
        await connection.RunAsync(
            async (target, token) =>
            {
                await ReportRecreatedTopicAsync(connection.Cluster.TopicKey, target.TopicId);
                await ConnectAsync(isBatching, token);
            },
            cancellationToken
        );
        IsConnected = false;
    }

    /// <summary>
    /// Records in the audit log that this spool has sent its earlier events to another topic. The cluster id cannot
    /// show that, because it is derived from the name of the KafkaCluster.
    /// </summary>
    private async Task ReportRecreatedTopicAsync(ResourceKey topic, string topicId)
    {
        var file = new TopicIdFile(_options.SpoolDirectory);
        var previousId = file.Read();
        if (previousId == topicId)
            return;
        if (previousId is not null)
        {
            _logger.TopicRecreated(_options.Topic, previousId, topicId);
            // This event ignores the limit, because a full spool cannot drain before it is written.
            var recreated = new PlatformEvent.TopicRecreated(topic, previousId, topicId);
            await _spool.AppendAsync(head => Seal([recreated], head), reserveBytes: long.MaxValue);
            _metrics.RecordPublished(1);
        }

        file.Write(topicId);
    }

    private async Task ConnectAsync(bool isBatching, CancellationToken cancellationToken)
    {
        _spool.ThrowIfBroken();
        _maxEventBytes = await EventTopic.EnsureAsync(_clients, _logger, cancellationToken);
        var partitions = await SpoolRecovery.RunAsync(_spool, _reader, _logger, cancellationToken);
        var window = new SendWindow(partitions);
        var session = new ProducerSession(_options.Topic, _spool, window, _wakeSignal, _time, _metrics);

        // Disposing the producer abandons the in-flight events. They remain in the spool.
        using var producer = _clients.CreateProducer(isBatching, session.OnError);
        IsConnected = true;
        _logger.BusConnected(_spool.Head.Producer, _spool.PendingCount);
        await session.RunAsync(producer, cancellationToken);
    }

    private List<SealedEvent> Seal(IReadOnlyList<PlatformEvent> events, ChainHead head)
    {
        var (now, traceParent) = (
            _time.GetUtcNow(),
            Activity.Current is { IdFormat: ActivityIdFormat.W3C } activity ? activity.Id : null
        );
        var (links, tooLarge) = (new List<SealedEvent>(events.Count), new List<SealedEvent>());
        foreach (var data in events)
        {
            var link = EventChain.Seal(data, now, _name.Source, head, traceParent);
            if (link.Bytes.Length > _maxEventBytes)
            {
                tooLarge.Add(link);
                continue;
            }

            links.Add(link);
            head = link.Head;
        }

        return tooLarge is not [var first, ..]
            ? links
            : throw new EventTooLargeException(
                $"event {first.Envelope.Data.EventType} for {first.Envelope.Subject} has {first.Bytes.Length} "
                    + $"bytes, but at most {_maxEventBytes} are "
                    + $"allowed{(tooLarge.Count > 1 ? $"; {tooLarge.Count} events are too large in total" : "")}",
                [.. tooLarge.Select(link => link.Envelope.Data)]
            );
    }

    private async Task FlushBeforeStopAsync(CancellationToken cancellationToken)
    {
        if (!IsConnected)
            return;
        try
        {
            await FlushAsync(cancellationToken).WaitAsync(_options.ShutdownTimeout, _time, cancellationToken);
        }
        catch (Exception exception) when (exception is TimeoutException or OperationCanceledException)
        {
            _logger.StoppedWithPending(_spool.PendingCount);
        }
    }
}
