using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>An event publisher that keeps each event as the line that <c>audit follow</c> prints.</summary>
internal sealed class MemoryEventPublisher : IEventPublisher
{
    public List<string> Lines { get; } = [];

    public bool IsFull { get; set; }

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        if (IsFull)
            return Task.FromException(new SpoolException("the spool is full"));
        Lines.AddRange(events.Select(data => $"{EventText.ShortType(data)} {EventText.Describe(data)}"));
        return Task.CompletedTask;
    }
}
