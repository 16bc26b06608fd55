using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class BurstDelayTests
{
    private static readonly TimeSpan Minimum = TimeSpan.FromMilliseconds(50);

    private readonly BurstDelay _burst = new(Minimum);

    [Fact]
    public void Delay_doubles_up_to_one_second_during_a_burst_and_resets_after_it()
    {
        var delays = new List<TimeSpan> { Minimum };
        for (var round = 0; round < 6; round++)
            delays.Add(_burst.Next((long)(delays[^1].TotalSeconds * 200), delays[^1]));

        Assert.Equal([50, 100, 200, 400, 800, 1000, 1000], delays.Select(delay => (int)delay.TotalMilliseconds));
        Assert.Equal(Minimum, _burst.Next(1, TimeSpan.FromSeconds(1)));
    }

    [Fact]
    public void Steady_stream_with_few_changes_per_pass_is_a_burst()
    {
        var delays = Enumerable.Range(0, 4).Select(_ => _burst.Next(3, Minimum));

        Assert.Equal([50, 50, 100, 200], delays.Select(delay => (int)delay.TotalMilliseconds));
    }

    [Theory]
    [InlineData(3, 50)]
    [InlineData(20, 60_000)]
    public void Changes_that_are_few_or_slow_wait_only_for_the_minimum(int changes, int elapsedMs) =>
        Assert.Equal(Minimum, _burst.Next(changes, TimeSpan.FromMilliseconds(elapsedMs)));
}
