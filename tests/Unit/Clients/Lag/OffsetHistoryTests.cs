using GitOpsKafka.Core.Lag;

namespace GitOpsKafka.Tests.Unit.Clients.Lag;

public sealed class OffsetHistoryTests
{
    private static readonly DateTimeOffset Start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(99, 60)]
    [InlineData(149, 45)]
    [InlineData(199, 30)]
    [InlineData(499, 15)]
    [InlineData(800, 0)]
    public void Age_is_interpolated_between_samples(long offset, double seconds)
    {
        var history = new OffsetHistory(Start, 100);
        history.Add(At(30), 200);
        history.Add(At(60), 800);

        Assert.Equal(seconds, history.AgeOf(offset).TotalSeconds, precision: 3);
    }

    [Fact]
    public void Record_after_an_idle_day_is_young()
    {
        var history = new OffsetHistory(Start, 100);
        for (var second = 30; second <= 86_400; second += 30)
            history.Add(At(second), 100);
        history.Add(At(86_430), 102);

        Assert.Equal(15, history.AgeOf(100).TotalSeconds, precision: 3);
        Assert.Equal(3, history.Count);
    }

    [Fact]
    public void History_of_a_week_is_bounded_and_stays_accurate_at_a_varying_rate()
    {
        const int Week = 7 * 86_400;
        static long EndAt(double second) => (long)((10 * second) + (100_000 * Math.Sin(second * Math.Tau / 86_400)));
        var history = new OffsetHistory(Start, 0);
        for (var second = 60; second <= Week; second += 60)
            history.Add(At(second), EndAt(second));

        Assert.Equal(OffsetHistory.MaxSamples, history.Count);
        Assert.All([120, 3600, 86_400, 5 * 86_400], age =>
            Assert.InRange(history.AgeOf(EndAt(Week - age)).TotalSeconds, age * 0.9, age * 1.1)
        );
    }

    [Fact]
    public void Recreated_topic_starts_a_new_history()
    {
        var history = new OffsetHistory(Start, 100);
        history.Add(At(3600), 5);

        Assert.Equal(At(3600), history.Since);
        Assert.False(history.Covers(0));
    }

    [Fact]
    public void Timestamp_in_the_future_yields_no_negative_age()
    {
        var history = new OffsetHistory(Start, 100);
        history.Prepend(At(-60), new TimedOffset(40, At(9999)));

        Assert.Equal(TimeSpan.Zero, history.AgeOf(40));
    }

    [Fact]
    public void Discarding_keeps_the_age_of_later_offsets()
    {
        var history = new OffsetHistory(Start, 0);
        for (var step = 1; step <= 10; step++)
            history.Add(At(step * 10), step * 100);
        var age = history.AgeOf(850);

        history.DiscardBefore(850);

        Assert.Equal(age, history.AgeOf(850));
        Assert.Equal(3, history.Count);
    }

    private static DateTimeOffset At(int second) => Start.AddSeconds(second);
}
