using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Ui.Charts;

/// <summary>
/// Computes the geometry of a chart. Coordinates are percentages of the plot, so the chart fits any width while its
/// text keeps its size. Immutable.
/// </summary>
public sealed class ChartLayout(TimeChart chart)
{
    private const int MaxTimeTicks = 6;

    /// <summary>A label that is closer than this to an edge would be cut off.</summary>
    private const double EdgeMargin = 4;

    private static readonly int[] TickSeconds =
    [
        10,
        30,
        60,
        120,
        180,
        300,
        600,
        900,
        1800,
        3600,
        7200,
        14_400,
        21_600,
        43_200,
        86_400,
        172_800,
        432_000,
        864_000,
    ];

    public ValueAxis Axis { get; } = ValueAxis.Of(chart);

    public int Count => chart.Series[0].Values.Length;

    public bool HasData => chart.Series[0].Values.Any(value => value is not null);

    private TimeSpan Length => chart.To - chart.From;

    /// <summary>Returns the distance of a time from the left edge, limited to the plot.</summary>
    public double X(DateTimeOffset time) => Math.Clamp(100 * ((time - chart.From) / Length), 0, 100);

    /// <summary>Returns the start of an interval as text.</summary>
    public string TimeOf(int index) =>
        ChartText.Time(chart.From + (Length * index / Count), Length / Count, withDate: Length >= TimeSpan.FromDays(1));

    /// <summary>Returns round times in UTC.</summary>
    public IEnumerable<(double X, string Label)> TimeTicks()
    {
        var seconds = TickSeconds.FirstOrDefault(step => step * MaxTimeTicks >= Length.TotalSeconds, TickSeconds[^1]);
        var interval = TimeSpan.FromSeconds(seconds);
        var first = DateTimeOffset.FromUnixTimeSeconds(chart.From.ToUnixTimeSeconds() / seconds * seconds);
        for (var time = first; time < chart.To; time += interval)
        {
            if (X(time) is >= EdgeMargin and <= 100 - EdgeMargin)
                yield return (X(time), ChartText.Time(time, interval, withDate: interval >= TimeSpan.FromDays(1)));
        }
    }

    /// <summary>Returns the SVG path of a series. The line is interrupted where values are missing.</summary>
    public string Line(ChartSeries series) =>
        string.Concat(Runs(series.Values, isKnown: true).Select(run => Path(series, run)));

    /// <summary>Returns the SVG path of the area between a series and its best value, which is 100% or 0.</summary>
    public string Area(ChartSeries series)
    {
        var baseline = chart.Unit == ChartUnit.Percent ? 0 : 100;
        return string.Concat(
            Runs(series.Values, isKnown: true)
                .Select(run => $"{Path(series, run)}V{baseline}H{Format.Coordinate(Edge(run.Start))}Z")
        );
    }

    /// <summary>Returns the periods in which the main series has no value.</summary>
    public IEnumerable<(double X, double Width)> Gaps() =>
        Runs(chart.Series[0].Values, isKnown: false).Select(run => (Edge(run.Start), Edge(run.End) - Edge(run.Start)));

    private static IEnumerable<(int Start, int End)> Runs(ImmutableArray<double?> values, bool isKnown)
    {
        for (var start = 0; start < values.Length; )
        {
            var end = start;
            while (end < values.Length && values[end].HasValue == values[start].HasValue)
                end++;
            if (values[start].HasValue == isKnown)
                yield return (start, end);
            start = end;
        }
    }

    private double Edge(double index) => 100 * index / Count;

    /// <summary>The line reaches the edges of its first and last interval, so that a single value is visible.</summary>
    private string Path(ChartSeries series, (int Start, int End) run)
    {
        string Y(int index) => Format.Coordinate(Axis.Y(series.Values[index]!.Value));
        var path = new StringBuilder("M").Append(Format.Coordinate(Edge(run.Start))).Append(' ').Append(Y(run.Start));
        for (var index = run.Start; index < run.End; index++)
            path.Append('L').Append(Format.Coordinate(Edge(index + 0.5))).Append(' ').Append(Y(index));
        return path.Append('H').Append(Format.Coordinate(Edge(run.End))).ToString();
    }
}
