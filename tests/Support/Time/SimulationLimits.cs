namespace GitOpsKafka.Tests.Support.Time;

/// <summary>The limits at which a simulation fails. Immutable.</summary>
/// <param name="MaxSteps">The maximum total number of continuations and timers.</param>
/// <param name="MaxTime">The maximum time on the virtual clock.</param>
/// <param name="ThreadPoolTimeout">
/// How long the loop waits, in real time, for work that a step queued to the thread pool, counted from when the pool
/// starts it. Null rejects such work. Runs stay deterministic unless one step queues several items of the same code, or
/// the work returns after the timeout.
/// </param>
public sealed record SimulationLimits(long MaxSteps, TimeSpan MaxTime, TimeSpan? ThreadPoolTimeout)
{
    /// <summary>Allows one million steps and 30 days, and waits 20 ms for work on the thread pool.</summary>
    public static SimulationLimits Default { get; } =
        new(1_000_000, TimeSpan.FromDays(30), TimeSpan.FromMilliseconds(20));

    /// <summary>The default limits, except that any work outside the loop is an error.</summary>
    public static SimulationLimits Strict { get; } = Default with { ThreadPoolTimeout = null };
}
