using System.Diagnostics;
using MassTransit;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Runs each attempt in a span that continues the event's <c>traceparent</c>. The events that the handler publishes
/// therefore belong to the same trace. Thread-safe.
/// </summary>
internal sealed class TracingFilter : IFilter<DeliveryContext>
{
    private const string SpanName = "handle event";

    public async Task Send(DeliveryContext context, IPipe<DeliveryContext> next)
    {
        using var span = StartSpan(context.Delivery);
        try
        {
            await next.Send(context);
        }
        catch (Exception exception) when (!context.Lost.IsCancellationRequested)
        {
            span?.SetStatus(ActivityStatusCode.Error, exception.GetType().Name);
            throw;
        }
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("tracing");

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
