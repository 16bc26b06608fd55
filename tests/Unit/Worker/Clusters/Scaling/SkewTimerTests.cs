using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Worker.Clusters.Scaling;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

public sealed class SkewTimerTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly SkewTimer _timer = new();

    [Fact]
    public void Measure_that_comes_and_goes_does_not_restart_the_delay_of_another()
    {
        Sample("traffic");
        Sample("disk usage", "traffic");
        Sample("traffic");
        Sample("disk usage", "traffic");

        Assert.Equal(("traffic", TimeSpan.FromMinutes(3)), (_timer.Advice?.Action, _timer.Duration));
    }

    [Fact]
    public void Alternating_measures_do_not_add_up()
    {
        Sample("traffic");
        Sample("leaders");
        Sample("traffic");

        Assert.Equal(TimeSpan.Zero, _timer.Duration);
    }

    private void Sample(params string[] measures)
    {
        _time.Advance(TimeSpan.FromMinutes(1));
        _timer.Set(
            [
                .. measures.Select(measure => new Advice(
                    ClusterRequest.Rebalance,
                    BalanceRequest.Rebalance,
                    measure,
                    "",
                    AutomationMode.Apply
                )),
            ],
            _time
        );
    }
}
