namespace GitOpsKafka.Tests.Unit.Webhook;

/// <summary>
/// Records published events. Publishing waits until <paramref name="gate"/> completes, and fails if it would exceed
/// <paramref name="capacity"/> events.
/// </summary>
internal sealed class GatedEventPublisher(Task? gate = null, int capacity = int.MaxValue) : IEventPublisher
{
    public ConcurrentQueue<PlatformEvent> Events { get; } = new();

    public async Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        await (gate ?? Task.CompletedTask);
        if (Events.Count + events.Count > capacity)
            throw new IOException("the disk is full");
        foreach (var published in events)
            Events.Enqueue(published);
    }
}
