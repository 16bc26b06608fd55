using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

public sealed class RollingRestartWindowsTests
{
    /// <summary>2026-03-02 is a Monday.</summary>
    [Theory]
    [InlineData("2026-03-02T21:59:59Z", false)]
    [InlineData("2026-03-02T22:00:00Z", true)]
    [InlineData("2026-03-03T03:59:59Z", true)]
    [InlineData("2026-03-03T04:00:00Z", false)]
    [InlineData("2026-03-03T22:00:00Z", false)]
    [InlineData("2026-03-02T03:00:00Z", false)]
    public void Window_that_spans_midnight_belongs_to_the_day_on_which_it_opens(string now, bool isOpen) =>
        Assert.Equal(isOpen, IsOpen(now, Window("22:00", "04:00") with { Days = [Weekday.Mon] }));

    [Theory]
    [InlineData("2026-03-02T08:59:00Z", false)]
    [InlineData("2026-03-02T09:00:00Z", true)]
    [InlineData("2026-03-08T16:59:00Z", true)]
    [InlineData("2026-03-02T17:00:00Z", false)]
    public void Window_without_days_opens_every_day(string now, bool isOpen) =>
        Assert.Equal(isOpen, IsOpen(now, Window("09:00", "17:00")));

    [Fact]
    public void Window_with_equal_start_and_end_lasts_24_hours()
    {
        var window = Window("12:00", "12:00") with { Days = [Weekday.Sun] };

        Assert.True(IsOpen("2026-03-01T12:00:00Z", window));
        Assert.True(IsOpen("2026-03-02T11:59:00Z", window));
        Assert.False(IsOpen("2026-03-02T12:00:00Z", window));
    }

    [Fact]
    public void Restart_is_allowed_without_windows_or_inside_any_window()
    {
        Assert.True(IsOpen("2026-03-02T12:00:00Z"));
        Assert.True(IsOpen("2026-03-02T12:00:00Z", Window("01:00", "02:00"), Window("11:00", "13:00")));
    }

    /// <summary>22:00 in Berlin is 21:00 UTC in winter and 20:00 UTC in summer.</summary>
    [Theory]
    [InlineData("2026-03-02T21:00:00Z", true)]
    [InlineData("2026-03-02T20:59:00Z", false)]
    [InlineData("2026-07-06T20:00:00Z", true)]
    public void Window_follows_daylight_saving_time_in_its_time_zone(string now, bool isOpen) =>
        Assert.Equal(isOpen, IsOpen(now, Window("22:00", "23:00") with { TimeZone = "Europe/Berlin" }));

    [Fact]
    public void Window_with_an_invalid_time_or_time_zone_never_opens()
    {
        Assert.False(IsOpen("2026-03-02T12:00:00Z", Window("noon", "13:00")));
        Assert.False(IsOpen("2026-03-02T12:00:00Z", Window("11:00", "13:00") with { TimeZone = "Europe/Nowhere" }));
    }

    private static RollingWindow Window(string from, string to) => new() { From = from, To = to };

    private static bool IsOpen(string now, params RollingWindow[] windows) =>
        RollingRestartWindows.IsOpen(windows, DateTimeOffset.Parse(now, CultureInfo.InvariantCulture));
}
