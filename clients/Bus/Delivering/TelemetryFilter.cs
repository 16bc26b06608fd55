using System.Diagnostics;
using MassTransit;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// Traces and measures each attempt in its own logging scope, and logs and counts an attempt that fails. The span
/// continues the event's <c>traceparent</c>, so the events that the handler publishes belong to the same trace.
/// Thread-safe.
/// </summary>
internal sealed class TelemetryFilter(ILogger logger, BusMetrics metrics, TimeProvider time) : IFilter<DeliveryContext>
{
    private const string SpanName = "handle event";

    private static readonly Func<ILogger, string, int, IDisposable?> BeginScope = LoggerMessage.DefineScope<
        string,
        int
    >("event {CloudEventId}, attempt {Attempt}");

    public async Task Send(DeliveryContext context, IPipe<DeliveryContext> next)
    {
        var delivery = context.Delivery;
        var envelope = delivery.Envelope;
        using var span = StartSpan(delivery);
        using var scope = BeginScope(logger, envelope.Id, delivery.Attempt);
        var startedAt = time.GetTimestamp();
        try
        {
            await next.Send(context);
        }
        catch (Exception exception) when (!context.Lost.IsCancellationRequested)
        {
            metrics.RecordRetry();
            logger.HandlingFailed(exception, delivery.Attempt, envelope.Id, envelope.Subject.ToString());
            span?.SetStatus(ActivityStatusCode.Error, exception.GetType().Name);
            throw;
        }
        finally
        {
            metrics.RecordAttempt(time.GetElapsedTime(startedAt));
        }
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("telemetry");

    private static Activity? StartSpan(ChangeDelivery delivery)
    {
        var envelope = delivery.Envelope;
        var span = BusMetrics.Activities.StartActivity(SpanName, ActivityKind.Consumer, envelope.TraceParent);
        span?.SetTag("cloudevents.event_id", envelope.Id);
        span?.SetTag("cloudevents.event_type", envelope.Data.EventType);
        span?.SetTag("cloudevents.event_subject", envelope.Subject.ToString());
        return span;
    }
}
