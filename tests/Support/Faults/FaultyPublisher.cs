namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>
/// Injects faults into the event publisher of one process. If a response is lost, the events are still published.
/// Thread-safe.
/// </summary>
public sealed class FaultyPublisher(IEventPublisher inner, FaultPlan plan, ProcessIncarnation process) : IEventPublisher
{
    private readonly FaultInjector _faults = new(plan, process, call => new SpoolException(
        $"failed to write to the spool ({call})"
    ));

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken) =>
        _faults.CallAsync(
            $"publish {string.Join(", ", events.Select(published => published.EventType))}",
            () => inner.PublishAsync(events, cancellationToken),
            cancellationToken
        );
}
