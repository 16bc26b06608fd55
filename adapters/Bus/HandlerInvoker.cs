using System.Diagnostics;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Calls the handler for an event and retries with backoff until it succeeds. Different events are handled
/// concurrently, up to a limit. Thread-safe.
/// </summary>
internal sealed class HandlerInvoker(
    PumpOptions options,
    Func<ChangeDelivery, CancellationToken, Task> handler,
    TimeProvider time,
    BusMetrics metrics,
    ILogger logger
)
{
    private readonly HandlerConcurrencyLimits _limits = new(options);

    /// <returns>False if the partition is stopped before the event is handled.</returns>
    public async Task<bool> HandleAsync(AssignedPartition partition, ChangeDelivery delivery)
    {
        var retryDelay = options.InitialBackoff;
        while (!partition.Stopping.IsCancellationRequested)
        {
            if (await TryHandleAsync(partition, delivery, retryDelay) is { } isHandled)
                return isHandled;
            await Task.Delay(retryDelay, time, partition.Stopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            retryDelay = TimeSpan.FromTicks(Math.Min(retryDelay.Ticks * 2, options.MaxBackoff.Ticks));
            delivery.Attempt++;
        }

        return false;
    }

    /// <returns>Whether the event was handled; null if it must be retried.</returns>
    private async Task<bool?> TryHandleAsync(AssignedPartition partition, ChangeDelivery delivery, TimeSpan retryDelay)
    {
        var semaphore = _limits.For(delivery.Envelope);
        try
        {
            await semaphore.WaitAsync(partition.Stopping);
        }
        catch (OperationCanceledException)
        {
            return false;
        }

        try
        {
            using var activity = BusMetrics.Activities.StartActivity(
                "handle event",
                ActivityKind.Consumer,
                delivery.Envelope.TraceParent
            );
            await handler(delivery, partition.Lost);
            return !partition.Lost.IsCancellationRequested;
        }
        catch (Exception exception)
        {
            if (partition.Lost.IsCancellationRequested)
                return false;
            metrics.RecordRetry();
            logger.HandlingFailed(
                exception,
                delivery.Attempt,
                delivery.Envelope.Id,
                delivery.Envelope.Subject.ToString(),
                (long)retryDelay.TotalMilliseconds
            );
            return null;
        }
        finally
        {
            semaphore.Release();
        }
    }
}
