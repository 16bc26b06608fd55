namespace GitOpsKafka.Queries.Charts;

/// <summary>Series of values in consecutive intervals of equal length. Immutable.</summary>
/// <param name="From">The start of the first interval.</param>
/// <param name="To">The end of the last interval.</param>
/// <param name="Series">At least one series. All have the same number of values, and the first is the main one.</param>
public sealed record TimeChart(
    string Title,
    ChartUnit Unit,
    DateTimeOffset From,
    DateTimeOffset To,
    ImmutableArray<ChartSeries> Series
)
{
    /// <summary>The value that the main series must reach or stay below; null if there is none.</summary>
    public double? Objective { get; init; }
}

/// <param name="Values">One value for each interval. Null means that nothing was measured, which is not 0.</param>
public sealed record ChartSeries(string Name, ImmutableArray<double?> Values);

public enum ChartUnit
{
    /// <summary>From 0 to 100, where a higher value is better.</summary>
    Percent,
    Milliseconds,
    Seconds,
    Records,
}
