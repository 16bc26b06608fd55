using System.Threading.Channels;

namespace GitOpsKafka.Tests.Unit.Reconciler.Sources;

/// <summary>Records all published events and lets a test wait for them.</summary>
internal sealed class AwaitableEventPublisher : IEventPublisher
{
    private readonly Channel<PlatformEvent> _unread = Channel.CreateUnbounded<PlatformEvent>();

    public ConcurrentQueue<PlatformEvent> Events { get; } = new();

    /// <summary>If set, every call of <see cref="PublishAsync"/> fails with this exception.</summary>
    public Exception? Failure { get; set; }

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        if (Failure is { } failure)
            return Task.FromException(failure);
        foreach (var published in events)
        {
            Events.Enqueue(published);
            _unread.Writer.TryWrite(published);
        }

        return Task.CompletedTask;
    }

    /// <summary>Returns the next event that matches the predicate, and skips the events before it.</summary>
    public async Task<T> NextAsync<T>(Func<T, bool> predicate, CancellationToken cancellationToken)
        where T : PlatformEvent
    {
        while (true)
        {
            if (await _unread.Reader.ReadAsync(cancellationToken) is T next && predicate(next))
                return next;
        }
    }
}
