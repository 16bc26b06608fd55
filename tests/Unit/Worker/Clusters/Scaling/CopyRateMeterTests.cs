using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

public sealed class CopyRateMeterTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly CopyRateMeter _meter = new();

    [Fact]
    public void Rate_and_remaining_time_are_reported_once_data_was_copied()
    {
        Assert.Equal("; 3 GiB left", _meter.Describe(3L << 30, _time));
        _time.Advance(TimeSpan.FromSeconds(8));

        Assert.Equal("; 2 GiB left at 128 MiB/s, about 00:00:16", _meter.Describe(2L << 30, _time));
        Assert.Equal("", _meter.Describe(0, _time));
    }

    [Fact]
    public void Implausibly_long_remaining_time_is_omitted()
    {
        _meter.Describe(2L << 50, _time);
        _time.Advance(TimeSpan.FromSeconds(8));

        Assert.Equal("; 2 PiB left", _meter.Describe((2L << 50) - 16, _time));
    }
}
