using GitOpsKafka.Cli.Simulation.Time;

namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>
/// Decides from a seeded random generator which faults occur, and records them in the trace. The same seed and the same
/// calls produce the same faults. Thread-safe.
/// </summary>
public sealed class FaultPlan(Random random, TimeProvider clock, Trace trace)
{
    private readonly Lock _lock = new();

    /// <summary>
    /// The fault rates. They can be changed at any time, and <see cref="FaultRates.None"/> lets a simulation converge.
    /// </summary>
    public FaultRates Rates { get; set; } = FaultRates.None;

    /// <summary>Whether the network is partitioned. While it is, every call fails as unreachable.</summary>
    public bool IsPartitioned { get; set; }

    internal TimeProvider Clock => clock;

    /// <summary>
    /// Decides whether a fault occurs. A probability of zero draws no random number, so disabled faults do not shift
    /// the sequence for the others.
    /// </summary>
    internal bool Occurs(double probability)
    {
        if (probability <= 0)
            return false;
        lock (_lock)
            return random.NextDouble() < probability;
    }

    /// <summary>Returns a random duration from zero up to the limit.</summary>
    internal TimeSpan RandomDelay(TimeSpan limit)
    {
        lock (_lock)
            return random.NextDouble() * limit;
    }

    internal void Record(ProcessIncarnation process, string fault, string call) =>
        trace.Add($"fault in {process.Name}: {fault} at {call}");
}
