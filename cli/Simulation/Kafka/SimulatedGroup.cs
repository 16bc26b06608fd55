namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>A simulated consumer group, whose offsets are a function of time. Immutable.</summary>
/// <param name="Topics">The subscribed topics. A topic counts only while it exists.</param>
public sealed record SimulatedGroup(string Id, IReadOnlyList<string> Topics)
{
    /// <summary>The number of members. The state of a group without members is <c>Empty</c>.</summary>
    public int Members { get; init; } = 1;

    public RebalanceProtocol Protocol { get; init; } = RebalanceProtocol.Classic;

    /// <summary>Returns how far the group is behind the producers at a given time. By default, it has no lag.</summary>
    public Func<DateTimeOffset, TimeSpan> Delay { get; init; } = _ => TimeSpan.Zero;

    /// <summary>Returns a group whose members stopped at a given time, so that its lag grows.</summary>
    public SimulatedGroup StoppedAt(DateTimeOffset time) =>
        this with
        {
            Members = 0,
            Delay = now => now > time ? now - time : TimeSpan.Zero,
        };

    /// <summary>Returns a group that falls behind by up to a given delay and catches up, once in each period.</summary>
    public SimulatedGroup Oscillating(TimeSpan maxDelay, TimeSpan period) =>
        this with
        {
            Delay = now => maxDelay * (1 - Math.Cos(Math.Tau * (now.UtcTicks % period.Ticks) / period.Ticks)) / 2,
        };
}
