using Confluent.Kafka;
using GitOpsKafka.Clients.Bus.Spooling;
using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Sends the spooled events in order through one idempotent producer until that producer fails. After a failure it is
/// unknown which in-flight events arrived, so the publisher discards the session and reads the event topic before it
/// starts the next one.
/// </summary>
/// <param name="wakeSignal">Signals that there may be more events to send.</param>
internal sealed class ProducerSession(
    string topic,
    EventSpool spool,
    SendWindow window,
    ChangeSignal wakeSignal,
    TimeProvider time,
    BusMetrics metrics
)
{
    private const int BatchSize = 256;

    private static readonly TimeSpan QueueFullDelay = TimeSpan.FromMilliseconds(20);

    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Headers _headers = new() { { "content-type", Encoding.UTF8.GetBytes(EventCodec.ContentType) } };

    /// <summary>Handles an error of the producer. It is called on the client's thread.</summary>
    public void OnError(Error error)
    {
        // A gapless error is followed by the delivery report of the rejected batch, which has the actual cause.
        if (error.IsFatal && error.Code != ErrorCode.Local_GaplessGuarantee)
            Fail(error);
    }

    /// <summary>
    /// Sends pending and new events until it is canceled. Returns when the partition count of the topic has changed,
    /// which requires a new session.
    /// </summary>
    /// <exception cref="KafkaException">An event was not delivered, or its delivery is uncertain.</exception>
    /// <exception cref="SpoolException">The disk failed.</exception>
    public async Task RunAsync(IProducer<string, byte[]> producer, CancellationToken cancellationToken)
    {
        var lastQueued = 0L;
        while (!_completion.Task.IsCompleted)
        {
            var version = wakeSignal.Version;
            spool.ThrowIfBroken();
            foreach (var pending in spool.GetDurableAfter(lastQueued, BatchSize))
            {
                window.Add(pending);
                lastQueued = pending.Sequence;
            }

            foreach (var pending in window.TakeReady())
                await SendAsync(producer, pending, cancellationToken);

            await spool.CompactAsync();
            if (spool.GetDurableAfter(lastQueued, 1).Count == 0)
                await Task.WhenAny(wakeSignal.WaitAsync(version, cancellationToken), _completion.Task).Unwrap();
        }

        await _completion.Task;
    }

    private async Task SendAsync(
        IProducer<string, byte[]> producer,
        PendingEvent pending,
        CancellationToken cancellationToken
    )
    {
        // Brokers reject a record whose timestamp is more than an hour in the future (message.timestamp.after.max.ms,
        // since Kafka 4.0). An event that was sealed while the clock was wrong would block all later events until that
        // time.
        var now = time.GetUtcNow();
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
                producer.Produce(topic, message, report => OnDeliveryReport(pending, report));
                return;
            }
            catch (ProduceException<string, byte[]> exception) when (exception.Error.Code == ErrorCode.Local_QueueFull)
            {
                await Task.Delay(QueueFullDelay, time, cancellationToken);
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

        spool.Confirm(pending.Sequence, report.Partition.Value, report.Offset.Value);
        metrics.RecordConfirmed(time.GetUtcNow() - pending.Time);
        if (report.Partition.Value != window.PartitionOf(pending))
            _completion.TrySetResult();
        else if (window.Acknowledge(pending))
            wakeSignal.Raise();
    }

    private void Fail(Error error) => _completion.TrySetException(new KafkaException(error));
}
