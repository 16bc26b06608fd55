using GitOpsKafka.Queries.Charts;
using GitOpsKafka.Ui.Charts;

namespace GitOpsKafka.Tests.Unit.Ui;

public sealed class ChartLayoutTests
{
    private static readonly DateTimeOffset Start = new(2026, 3, 1, 11, 1, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(ChartUnit.Percent, 100, "99% 99.2% 99.4% 99.6% 99.8% 100%")]
    [InlineData(ChartUnit.Percent, 99.9, "99.85% 99.9% 99.95% 100%")]
    [InlineData(ChartUnit.Percent, 0, "0% 25% 50% 75% 100%")]
    [InlineData(ChartUnit.Milliseconds, 250, "0ms 100ms 200ms 300ms")]
    [InlineData(ChartUnit.Milliseconds, 4000, "0ms 1s 2s 3s 4s 5s")]
    [InlineData(ChartUnit.Seconds, 1000, "0s 5m 10m 15m 20m")]
    [InlineData(ChartUnit.Records, 0, "0 1 2")]
    [InlineData(ChartUnit.Records, 1_200_000, "0 500k 1M 1.5M")]
    public void Axis_has_round_ticks_that_include_the_values(ChartUnit unit, double value, string expected) =>
        Assert.Equal(
            expected,
            string.Join(' ', ValueAxis.Of(ChartOf(unit, value)).Ticks.Select(tick => ChartText.AxisValue(tick, unit)))
        );

    [Theory]
    [InlineData(100, 300)]
    [InlineData(5, 6)]
    public void Axis_includes_the_objective_unless_that_flattens_the_line(double value, double top) =>
        Assert.Equal(top, ValueAxis.Of(ChartOf(ChartUnit.Milliseconds, value) with { Objective = 250 }).Ticks[^1]);

    [Fact]
    public void Line_is_interrupted_at_a_gap_and_a_single_value_has_a_width()
    {
        var chart = ChartOf(ChartUnit.Records, 0, 1, null, 1);
        var layout = new ChartLayout(chart);

        Assert.Equal("M0 100L12.5 100L37.5 50H50M75 50L87.5 50H100", layout.Line(chart.Series[0]));
        Assert.Equal([(50d, 25d)], layout.Gaps());
    }

    [Fact]
    public void Time_ticks_are_round_and_not_at_the_edges() =>
        Assert.Equal(
            ["11:10", "11:20", "11:30", "11:40", "11:50"],
            new ChartLayout(ChartOf(ChartUnit.Records, 1)).TimeTicks().Select(tick => tick.Label)
        );

    private static TimeChart ChartOf(ChartUnit unit, params double?[] values) =>
        new("Test", unit, Start, Start.AddHours(1), [new ChartSeries("Values", [.. values])]);
}
