namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>The result of one history. Immutable.</summary>
/// <param name="Failure">A description of the failure, or null if the history passed.</param>
internal sealed record HistoryReport(
    int Seed,
    string? Failure,
    IReadOnlyList<string> Trace,
    IReadOnlyDictionary<string, long> Counts
)
{
    public static HistoryReport Of(int seed, string? failure, SimulationEnvironment environment, long steps)
    {
        var counts = new SortedDictionary<string, long>(environment.Recorder.Counts, StringComparer.Ordinal)
        {
            ["histories"] = 1,
            ["steps"] = steps,
            ["virtual seconds"] = (long)environment.Clock.Elapsed.TotalSeconds,
        };
        foreach (var fault in environment.Trace.Lines.Select(ParseFault).OfType<string>())
            counts[fault] = counts.GetValueOrDefault(fault) + 1;
        return new HistoryReport(
            seed,
            environment.Recorder.Violations.FirstOrDefault() ?? failure,
            environment.Trace.Lines,
            counts
        );
    }

    public override string ToString() => $"seed {Seed}: {Failure}\n{string.Join('\n', Trace)}\nseed {Seed}: {Failure}";

    /// <summary>
    /// Returns the counter name for a trace line about an injected fault, or null for any other line. A line of the
    /// form "12.000s fault in worker-1: KIND at get …" counts as "fault KIND".
    /// </summary>
    private static string? ParseFault(string line)
    {
        var start = line.IndexOf(" fault in ", StringComparison.Ordinal);
        return start < 0
            ? null
            : "fault "
                + $"{line[(line.IndexOf(": ", start, StringComparison.Ordinal) + 2)..line.IndexOf(" at ", start, StringComparison.Ordinal)]}";
    }
}
