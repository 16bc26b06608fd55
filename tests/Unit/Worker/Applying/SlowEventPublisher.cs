namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// An event publisher that discards all events. It blocks progress events until the test releases them.
/// </summary>
internal sealed class SlowEventPublisher(Func<Task> waitAsync) : IEventPublisher
{
    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken) =>
        events.Any(platformEvent => platformEvent is PlatformEvent.ChangeProgressed) ? waitAsync() : Task.CompletedTask;
}
