namespace GitOpsKafka.Clients.Faults;

/// <summary>Routes writes to the event topic through the kill switch. Thread-safe.</summary>
internal sealed class KillingPublisher(IEventPublisher inner, KillSwitch killSwitch) : IEventPublisher
{
    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken) =>
        events.Count == 0
            ? inner.PublishAsync(events, cancellationToken)
            : killSwitch.WriteAsync("publish", string.Join(", ", events.Select(published => published.EventType)), () =>
                inner.PublishAsync(events, cancellationToken)
            );
}
