using GitOpsKafka.Cli.Simulation.Time;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Records the counters and the invariant violations of a history.</summary>
internal sealed class HistoryRecorder(TimeProvider clock, Trace trace)
{
    /// <summary>
    /// The time after a manual change or an incident during which its effects are not blamed on the worker, which
    /// cannot know about concurrent disruptions.
    /// </summary>
    private static readonly TimeSpan DisruptionWindow = TimeSpan.FromSeconds(30);

    private DateTimeOffset _lastDisruption = DateTimeOffset.MinValue;

    public List<string> Violations { get; } = [];

    public SortedDictionary<string, long> Counts { get; } = new(StringComparer.Ordinal);

    /// <summary>The event pump of the worker's current incarnation.</summary>
    public SimulatedEventPump? Pump { get; set; }

    public bool WasRecentlyDisrupted => clock.GetUtcNow() - _lastDisruption < DisruptionWindow;

    public void RecordDisruption() => _lastDisruption = clock.GetUtcNow();

    public void Increment(string counter, long amount = 1) =>
        Counts[counter] = Counts.GetValueOrDefault(counter) + amount;

    public void RecordViolation(string violation)
    {
        Violations.Add(violation);
        trace.Add($"VIOLATION {violation}");
    }
}
