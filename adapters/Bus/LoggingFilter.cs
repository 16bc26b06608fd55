using MassTransit;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>Opens a logging scope for each attempt, and logs an attempt that fails. Thread-safe.</summary>
internal sealed class LoggingFilter(ILogger logger) : IFilter<DeliveryContext>
{
    private static readonly Func<ILogger, string, int, IDisposable?> BeginScope = LoggerMessage.DefineScope<
        string,
        int
    >("event {CloudEventId}, attempt {Attempt}");

    public async Task Send(DeliveryContext context, IPipe<DeliveryContext> next)
    {
        var delivery = context.Delivery;
        var envelope = delivery.Envelope;
        using var scope = BeginScope(logger, envelope.Id, delivery.Attempt);
        try
        {
            await next.Send(context);
        }
        catch (Exception exception) when (!context.Lost.IsCancellationRequested)
        {
            logger.HandlingFailed(exception, delivery.Attempt, envelope.Id, envelope.Subject.ToString());
            throw;
        }
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("logging");
}
