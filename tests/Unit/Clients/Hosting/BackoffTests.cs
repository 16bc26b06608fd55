using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class BackoffTests
{
    [Theory]
    [InlineData(0, 0.2)]
    [InlineData(3, 1.6)]
    [InlineData(7, 20)]
    [InlineData(int.MaxValue, 20)]
    public void Delay_doubles_up_to_the_limit_and_jitter_only_adds_to_it(int retries, double seconds)
    {
        var expected = TimeSpan.FromSeconds(seconds);

        Assert.Equal(expected, Backoff.Reconnect.Delay(retries));
        Assert.InRange(Backoff.Reconnect.Delay(retries, new Random(1)), expected * 1.01, expected * 1.5);
    }
}
