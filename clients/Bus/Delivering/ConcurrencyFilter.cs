using MassTransit;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// Holds a slot of the event's lane for one attempt. MassTransit's own concurrency filter has one limit for all
/// messages, so one unreachable cluster could take every slot. Thread-safe.
/// </summary>
internal sealed class ConcurrencyFilter : IFilter<DeliveryContext>
{
    public async Task Send(DeliveryContext context, IPipe<DeliveryContext> next)
    {
        await context.Slots.TakeAsync(context.CancellationToken);
        try
        {
            // A slot can be granted at the moment when the partition stops.
            context.CancellationToken.ThrowIfCancellationRequested();
            await next.Send(context);
        }
        finally
        {
            // The event may now wait for a retry.
            context.Delivery.ReleaseEnvelope();
            context.Slots.Release();
        }
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("concurrency");
}
