using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>Each poll takes one second.</summary>
public sealed class ProgressDeadlineTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly ProgressDeadline _deadline;
    private long _cacheVersion;

    public ProgressDeadlineTests() =>
        _deadline = new ProgressDeadline(
            _time,
            TimeSpan.FromDays(1),
            () => _cacheVersion,
            (_, _) =>
            {
                _time.Advance(TimeSpan.FromSeconds(1));
                return Task.CompletedTask;
            }
        );

    [Theory]
    [InlineData(0, 1)]
    [InlineData(19, 1)]
    [InlineData(90, 5)]
    [InlineData(3600, 10)]
    public async Task Wait_grows_with_the_time_without_progress(int idleSeconds, int expectedSeconds)
    {
        _time.Advance(TimeSpan.FromSeconds(idleSeconds));

        Assert.Equal(expectedSeconds, await MeasureWaitAsync());
    }

    [Fact]
    public async Task Intentional_wait_also_backs_off()
    {
        _time.Advance(TimeSpan.FromHours(1));
        _deadline.Renew();

        Assert.Equal(10, await MeasureWaitAsync());
    }

    [Fact]
    public async Task Progress_ends_the_backoff()
    {
        _time.Advance(TimeSpan.FromHours(1));

        Assert.Equal(1, await MeasureWaitAsync("one more pod is ready"));
    }

    [Fact]
    public async Task Watch_event_ends_the_backoff()
    {
        _time.Advance(TimeSpan.FromHours(1));
        _cacheVersion++;

        Assert.Equal(1, await MeasureWaitAsync());
    }

    [Fact]
    public async Task Newer_change_ends_the_backoff()
    {
        _time.Advance(TimeSpan.FromHours(1));

        Assert.Equal(1, await MeasureWaitAsync(isSuperseded: true));
    }

    private async Task<double> MeasureWaitAsync(string fingerprint = "", bool isSuperseded = false)
    {
        var startedAt = _time.GetTimestamp();
        Assert.True(
            await _deadline.WaitWithBackoffAsync(
                fingerprint,
                new CancellationToken(isSuperseded),
                CancellationToken.None
            )
        );
        return _time.GetElapsedTime(startedAt).TotalSeconds;
    }
}
