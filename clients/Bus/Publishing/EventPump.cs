using GitOpsKafka.Clients.Bus.Delivering;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Consumes events as a member of a consumer group and delivers them to a handler: at least once, in order per
/// resource, and concurrently for different resources. An offset is stored only when all earlier events are handled. A
/// handler may run longer than <c>max.poll.interval.ms</c>.
/// </summary>
public sealed class EventPump : BackgroundService
{
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(2);

    private readonly BusClientFactory _clients;
    private readonly PumpOptions _options;
    private readonly PumpDispatcher _dispatcher;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly WorkerAssignment _assignment;
    private readonly BusConnection? _connection;
    private bool _wasTopicRecreated;
    private string? _managedTopicId;

    /// <param name="handler">
    /// Completes when the event is handled. If it throws, the pump retries the event later. The token is canceled when
    /// the partition moves to another process, or when this process stops and the grace period has expired. The offset
    /// is then not stored, and the next owner receives the event.
    /// </param>
    /// <param name="assignment">Updated with the partitions that are assigned to this pump.</param>
    /// <param name="connection">The connection to the managed event cluster; null for an external Kafka.</param>
    public EventPump(
        BusOptions bus,
        PumpOptions options,
        Func<ChangeDelivery, CancellationToken, Task> handler,
        TimeProvider time,
        BusMetrics metrics,
        ILogger<EventPump> logger,
        WorkerAssignment? assignment = null,
        BusConnection? connection = null
    )
    {
        _assignment = assignment ?? new WorkerAssignment();
        _clients = new BusClientFactory(bus, logger, () => connection?.Current?.Endpoint);
        (_options, _time, _logger, _connection) = (options, time, logger, connection);
        _dispatcher = new PumpDispatcher(options, handler, time, metrics, logger);
        _clients.TopicRecreated += () => _wasTopicRecreated = true;
        metrics.ObserveOpen(() => _dispatcher.OpenCount);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (_connection is null)
                    await _clients.RunUntilChangedAsync(ConsumeAsync, _time, stoppingToken);
                else
                    await _connection.RunAsync(ConsumeAsync, stoppingToken);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception exception)
            {
                _logger.PumpFailed(exception, (long)RestartDelay.TotalMilliseconds);
            }

            await Task.Delay(RestartDelay, _time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private Task ConsumeAsync(BusTarget target, CancellationToken cancellationToken)
    {
        _wasTopicRecreated |= _managedTopicId is not null && _managedTopicId != target.TopicId;
        _managedTopicId = target.TopicId;
        return ConsumeAsync(cancellationToken);
    }

    private async Task ConsumeAsync(CancellationToken cancellationToken)
    {
        await EventTopic.EnsureAsync(_clients, _logger, cancellationToken);
        var thread = new PumpThread(_clients, _options, _dispatcher, _assignment, _time, _logger);
        var rewinds = Interlocked.Exchange(ref _wasTopicRecreated, false);
        try
        {
            await thread.RunAsync(rewinds, cancellationToken);
        }
        finally
        {
            // A consumer that ends before it joins the group has rewound nothing.
            if (rewinds && !thread.HasJoined)
                _wasTopicRecreated = true;
        }
    }
}
