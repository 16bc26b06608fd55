using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Ui.Charts;

/// <summary>The vertical axis of a chart, with round values as its ticks. Immutable.</summary>
/// <param name="Ticks">At least two values, in ascending order.</param>
public sealed record ValueAxis(ImmutableArray<double> Ticks)
{
    private const int MaxIntervals = 5;
    private const int MinIntervals = 2;
    private const double MaxObjectiveRatio = 4;

    /// <summary>Leaves some space between the extreme value and the end of the axis.</summary>
    private const double Margin = 1.05;

    private static readonly double[] PercentSteps = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10];
    private static readonly double[] SecondSteps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600];

    /// <summary>
    /// Returns an axis for all values and for a nearby objective. It starts at 0. For percentages it ends at 100
    /// instead, because the difference between 99.9 and 100 would otherwise be invisible.
    /// </summary>
    public static ValueAxis Of(TimeChart chart)
    {
        var values = chart.Series.SelectMany(series => series.Values).OfType<double>().ToList();
        if (chart.Objective is { } objective && !IsFarAbove(objective, values, chart.Unit))
            values.Add(objective);
        if (chart.Unit == ChartUnit.Percent)
            return OfPercentages(values.Count == 0 ? 100 : values.Min());
        var extent = (values.Count == 0 ? 0 : values.Max()) * Margin;
        var steps = chart.Unit == ChartUnit.Seconds ? SecondSteps.Concat(RoundSteps(86_400)) : RoundSteps(1);
        var step = steps.First(candidate => candidate * MaxIntervals >= extent);
        return new ValueAxis([.. Enumerable.Range(0, Intervals(extent, step) + 1).Select(index => index * step)]);
    }

    /// <summary>Returns the distance of a value from the top of the plot, from 0 to 100.</summary>
    public double Y(double value) => 100 * (Ticks[^1] - value) / (Ticks[^1] - Ticks[0]);

    /// <summary>An axis that reached such an objective would flatten the lines.</summary>
    private static bool IsFarAbove(double objective, List<double> values, ChartUnit unit) =>
        unit != ChartUnit.Percent && values.Count > 0 && objective > MaxObjectiveRatio * values.Max();

    private static ValueAxis OfPercentages(double lowest)
    {
        var extent = lowest >= 100 ? 1 : (100 - lowest) * Margin;
        var step = Array.Find(PercentSteps, candidate => candidate * MaxIntervals >= extent);
        if (step == 0)
            return new ValueAxis([0, 25, 50, 75, 100]);
        var ticks = Enumerable
            .Range(0, Intervals(extent, step) + 1)
            .Select(index => Math.Round(100 - (index * step), 3));
        return new ValueAxis([.. ticks.Order()]);
    }

    private static int Intervals(double extent, double step) =>
        Math.Max(MinIntervals, (int)Math.Ceiling(extent / step));

    /// <summary>Returns 1, 2, 5, 10, 20, 50 and so on, multiplied by a unit.</summary>
    private static IEnumerable<double> RoundSteps(double unit)
    {
        for (var magnitude = unit; double.IsFinite(magnitude); magnitude *= 10)
        {
            yield return magnitude;
            yield return 2 * magnitude;
            yield return 5 * magnitude;
        }
    }
}
