using System.Text;
using System.Threading.Channels;
using Confluent.Kafka;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Sends the spooled events in order through one idempotent producer until that producer fails. After a failure it is
/// unknown which in-flight events arrived, so the publisher discards the session and reads the event topic before it
/// starts the next one.
/// </summary>
internal sealed class ProducerSession : IDisposable
{
    private const int BatchSize = 256;

    private static readonly TimeSpan QueueFullDelay = TimeSpan.FromMilliseconds(20);

    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Headers _headers = new() { { "content-type", Encoding.UTF8.GetBytes(EventCodec.ContentType) } };
    private readonly EventSpool _spool;
    private readonly SendWindow _window;
    private readonly Channel<bool> _wakeSignal;
    private readonly TimeProvider _time;
    private readonly BusMetrics _metrics;
    private readonly string _topic;
    private readonly IProducer<string, byte[]> _producer;

    /// <param name="wakeSignal">Signals that there may be more events to send.</param>
    /// <param name="isBatching">False sends each event in its own record batch.</param>
    public ProducerSession(
        BusClientFactory clients,
        EventSpool spool,
        SendWindow window,
        Channel<bool> wakeSignal,
        TimeProvider time,
        BusMetrics metrics,
        bool isBatching
    )
    {
        (_spool, _window, _wakeSignal, _time, _metrics, _topic) = (
            spool,
            window,
            wakeSignal,
            time,
            metrics,
            clients.Options.Topic
        );
        _producer = clients.CreateProducer(isBatching, error =>
        {
            // A gapless error is followed by the delivery report of the rejected batch, which has the actual cause.
            if (error.IsFatal && error.Code != ErrorCode.Local_GaplessGuarantee)
                Fail(error);
        });
    }

    /// <summary>
    /// Sends pending and new events until it is canceled. Returns when the partition count of the topic has changed,
    /// which requires a new session.
    /// </summary>
    /// <exception cref="KafkaException">An event was not delivered, or its delivery is uncertain.</exception>
    /// <exception cref="SpoolException">The disk failed.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var lastQueued = 0L;
        while (!_completion.Task.IsCompleted)
        {
            _spool.ThrowIfBroken();
            foreach (var pending in _spool.GetDurableAfter(lastQueued, BatchSize))
            {
                _window.Add(pending);
                lastQueued = pending.Sequence;
            }

            foreach (var pending in _window.TakeReady())
                await SendAsync(pending, cancellationToken);

            await _spool.CompactAsync();
            if (_spool.GetDurableAfter(lastQueued, 1).Count == 0)
                await WaitAsync(cancellationToken);
        }

        await _completion.Task;
    }

    /// <summary>Abandons the in-flight events. They remain in the spool.</summary>
    public void Dispose() => _producer.Dispose();

    private async Task WaitAsync(CancellationToken cancellationToken)
    {
        var signaled = _wakeSignal.Reader.WaitToReadAsync(cancellationToken).AsTask();
        if (await Task.WhenAny(signaled, _completion.Task) == _completion.Task)
            return;
        await signaled;
        _wakeSignal.Reader.TryRead(out _);
    }

    private async Task SendAsync(PendingEvent pending, CancellationToken cancellationToken)
    {
        // Brokers reject a record whose timestamp is more than an hour in the future (message.timestamp.after.max.ms,
        // since Kafka 4.0). An event that was sealed while the clock was wrong would block all later events until that
        // time.
        var now = _time.GetUtcNow();
        var message = new Message<string, byte[]>
        {
            Key = pending.Key,
            Value = pending.Bytes.ToArray(),
            Headers = _headers,
            Timestamp = new Timestamp(pending.Time < now ? pending.Time : now),
        };
        while (!_completion.Task.IsCompleted)
        {
            try
            {
                _producer.Produce(_topic, message, report => OnDeliveryReport(pending, report));
                return;
            }
            catch (ProduceException<string, byte[]> exception) when (exception.Error.Code == ErrorCode.Local_QueueFull)
            {
                await Task.Delay(QueueFullDelay, _time, cancellationToken);
            }
        }
    }

    private void OnDeliveryReport(PendingEvent pending, DeliveryReport<string, byte[]> report)
    {
        // A confirmation moves the position from which recovery reads the topic. After a failure, it could move the
        // position past an earlier event whose delivery is uncertain.
        if (_completion.Task.IsCompleted)
            return;
        if (report.Error.IsError)
        {
            Fail(report.Error);
            return;
        }

        // librdkafka reports success without an offset when it only infers the delivery, for example from the success
        // of a later batch (rd_kafka_dr_implicit_ack). Recovery then checks the topic for the event.
        if (report.Offset.Value < 0)
        {
            Fail(new Error(ErrorCode.Local_Inconsistent, $"Kafka returned no offset for event {pending.Sequence}"));
            return;
        }

        _spool.Confirm(pending.Sequence, report.Partition.Value, report.Offset.Value);
        _metrics.RecordConfirmed(_time.GetUtcNow() - pending.Time);
        if (report.Partition.Value != _window.PartitionOf(pending))
            _completion.TrySetResult();
        else if (_window.Acknowledge(pending))
            _wakeSignal.Writer.TryWrite(true);
    }

    private void Fail(Error error) => _completion.TrySetException(new KafkaException(error));
}
