namespace GitOpsKafka.Cli.Simulation.Nodes;

/// <summary>The simulated durations of pod operations. Immutable.</summary>
/// <param name="Start">The time from a pod's creation until it is Ready.</param>
/// <param name="Stop">The time from a pod's deletion until it is removed.</param>
/// <param name="Jitter">The maximum random delay that is added to each start and stop.</param>
public sealed record NodeTiming(TimeSpan Start, TimeSpan Stop, TimeSpan Jitter)
{
    /// <summary>Approximates real brokers: 20 s to start, 5 s to stop and up to 2 s of jitter.</summary>
    public static NodeTiming Default { get; } =
        new(TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(2));
}
