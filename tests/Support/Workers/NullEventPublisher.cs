namespace GitOpsKafka.Tests.Support.Workers;

/// <summary>An event publisher that discards all events.</summary>
internal sealed class NullEventPublisher : IEventPublisher
{
    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken) =>
        Task.CompletedTask;
}
