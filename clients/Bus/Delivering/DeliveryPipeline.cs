using GitOpsKafka.Clients.Bus.Publishing;
using MassTransit;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// Passes an event through MassTransit's middleware to the handler, and delivers it again with backoff until the
/// handler no longer throws. Thread-safe.
/// </summary>
internal sealed class DeliveryPipeline
{
    /// <summary>MassTransit multiplies each delay by a random factor of up to this value.</summary>
    private const double MaxJitter = 1.25;

    /// <summary>MassTransit rounds a shorter interval down to 0, and then never reaches the longest delay.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(2);

    private readonly IPipe<DeliveryContext> _pipe;

    public DeliveryPipeline(
        PumpOptions options,
        Func<ChangeDelivery, CancellationToken, Task> handler,
        TimeProvider time,
        BusMetrics metrics,
        ILogger logger
    ) =>
        _pipe = Pipe.New<DeliveryContext>(pipe =>
        {
            // The retry filter comes first, so that an event does not hold a slot while it waits for its next attempt.
            pipe.UseRetry(retry =>
                retry.Exponential(
                    retryLimit: int.MaxValue,
                    minInterval: TimeSpan.Zero,
                    maxInterval: AtLeastMinInterval(options.MaxBackoff / MaxJitter),
                    intervalDelta: AtLeastMinInterval(options.InitialBackoff)
                )
            );
            // The later filters decode the event, which must not happen before it has a slot.
            pipe.UseFilter(new ConcurrencyFilter());
            pipe.UseExecute(context => context.Delivery.Attempt++);
            pipe.UseFilter(new TelemetryFilter(logger, metrics, time));
            pipe.UseExecuteAsync(context => handler(context.Delivery, context.Lost));
        });

    /// <returns>False if the partition is stopped before the event is handled.</returns>
    public async Task<bool> HandleAsync(AssignedPartition partition, ChangeDelivery delivery, LaneSlots slots)
    {
        try
        {
            await _pipe.Send(new DeliveryContext(partition, delivery, slots));
            return !partition.Lost.IsCancellationRequested;
        }
        catch (Exception) when (partition.Stopping.IsCancellationRequested)
        {
            // The next owner of the partition receives the event. TelemetryFilter has reported any failure.
            return false;
        }
    }

    private static TimeSpan AtLeastMinInterval(TimeSpan interval) => interval < MinInterval ? MinInterval : interval;
}
