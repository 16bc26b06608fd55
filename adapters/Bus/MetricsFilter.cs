using MassTransit;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>Measures the duration of each attempt and counts the failed ones. Thread-safe.</summary>
internal sealed class MetricsFilter(BusMetrics metrics, TimeProvider time) : IFilter<DeliveryContext>
{
    public async Task Send(DeliveryContext context, IPipe<DeliveryContext> next)
    {
        var startedAt = time.GetTimestamp();
        try
        {
            await next.Send(context);
        }
        catch (Exception) when (!context.Lost.IsCancellationRequested)
        {
            metrics.RecordRetry();
            throw;
        }
        finally
        {
            metrics.RecordAttempt(time.GetElapsedTime(startedAt));
        }
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("metrics");
}
