namespace GitOpsKafka.Benchmarks;

/// <summary>Counts the published events and discards them.</summary>
internal sealed class CountingPublisher : IEventPublisher
{
    public int Count { get; private set; }

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        Count += events.Count;
        return Task.CompletedTask;
    }
}
