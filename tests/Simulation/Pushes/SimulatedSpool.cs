using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Pushes;

/// <summary>
/// The spool of the reconciler. It accepts events while the event topic is unavailable, and it survives a restart
/// unless it is lost.
/// </summary>
internal sealed class SimulatedSpool(SimulationEnvironment environment) : IEventPublisher
{
    private readonly List<PlatformEvent> _unsent = [];
    private int _outages;

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        // The worker takes this time from the envelope, which the simulated bus does not have.
        var now = environment.Clock.GetUtcNow();
        _unsent.AddRange(
            events.Select(data =>
                data is PlatformEvent.ChangeRequested request ? request with { PublishedAt = now } : data
            )
        );
        return DrainAsync();
    }

    /// <summary>Makes the event topic unavailable for a time.</summary>
    public async Task InterruptAsync(TimeSpan duration)
    {
        _outages++;
        await Task.Delay(duration, environment.Clock);
        _outages--;
        await DrainAsync();
    }

    /// <summary>Discards the unsent events.</summary>
    public void Lose()
    {
        environment.Recorder.Increment("lost event", _unsent.Count);
        _unsent.Clear();
    }

    private async Task DrainAsync()
    {
        if (_outages > 0)
            return;
        PlatformEvent[] events = [.. _unsent];
        _unsent.Clear();
        await environment.EventLog.PublishAsync(events, CancellationToken.None);
        foreach (var request in events.OfType<PlatformEvent.ChangeRequested>())
            environment.Recorder.Pump?.Supersede(request);
    }
}
