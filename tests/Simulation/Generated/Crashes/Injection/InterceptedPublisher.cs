namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>Intercepts the events of one incarnation. A batch is one write, named after its first event.</summary>
internal sealed class InterceptedPublisher(IEventPublisher inner, CallInterceptor calls) : IEventPublisher
{
    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken) =>
        events.Count == 0
            ? inner.PublishAsync(events, cancellationToken)
            : calls.WriteAsync(
                WriteChannel.EventTopic,
                events[0].EventType["io.gitopskafka.".Length..^".v1".Length],
                events[0].About.ToString(),
                () => inner.PublishAsync(events, cancellationToken)
            );
}
