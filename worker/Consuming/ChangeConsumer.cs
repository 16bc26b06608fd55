using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Events;
using MassTransit;

namespace GitOpsKafka.Worker.Consuming;

/// <summary>
/// Passes a delivery to its handler. An exception propagates to the pump, which retries later and preserves the order
/// for the resource, so the mediator does not retry.
/// </summary>
internal sealed class ChangeConsumer(ChangeHandler handler, BlockReporter blockReporter) : IConsumer<HandleChange>
{
    public Task Consume(ConsumeContext<HandleChange> context)
    {
        var delivery = context.Message.Delivery;
        return delivery.Envelope.Data switch
        {
            PlatformEvent.ChangeRequested request => handler.HandleAsync(
                request,
                delivery.Attempt,
                delivery.Superseded,
                context.CancellationToken
            ),
            PlatformEvent.ChangeBlocked or PlatformEvent.ChangeUnblocked => blockReporter.ReportAsync(
                delivery.Envelope.Data,
                delivery.Superseded,
                context.CancellationToken
            ),
            var other => throw new InvalidOperationException(
                $"the worker does not handle events of type {other.EventType}"
            ),
        };
    }
}
