using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Worker.Consuming;

/// <summary>
/// Passes a delivery to the handler for its event type. An exception propagates to the pump, which retries later and
/// preserves the order for the resource.
/// </summary>
/// <param name="eventCluster">The managed event cluster, whose changes arrive through its request queue instead.</param>
internal sealed class ChangeConsumer(
    ChangeHandler handler,
    BlockReporter blockReporter,
    EventCluster? eventCluster = null
)
{
    public Task ConsumeAsync(ChangeDelivery delivery, CancellationToken cancellationToken) =>
        delivery.Envelope.Data switch
        {
            var data when eventCluster is not null && RequestQueue.Carries(data, eventCluster) => Task.CompletedTask,
            PlatformEvent.ChangeRequested request => handler.HandleAsync(
                request with
                {
                    PublishedAt = delivery.Envelope.Time,
                },
                delivery.Attempt,
                delivery.Superseded,
                cancellationToken
            ),
            PlatformEvent.ChangeBlocked or PlatformEvent.ChangeUnblocked or PlatformEvent.ChangeConfirmed =>
                blockReporter.ReportAsync(delivery.Envelope.Data, delivery.Superseded, cancellationToken),
            var other => throw new InvalidOperationException(
                $"the worker does not handle events of type {other.EventType}"
            ),
        };
}
