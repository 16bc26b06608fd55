using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Tests.Unit.Reconciler.Sources;

public sealed class SourceSettingsTests
{
    [Theory]
    [InlineData("0s", 1, 1)]
    [InlineData("10s", 10, 10)]
    [InlineData("1h", 3600, 15)]
    [InlineData("12345h", 86_400, 15)]
    public void Poll_interval_is_at_most_one_day_and_retry_interval_at_most_15_seconds(
        string interval,
        int pollSeconds,
        int retrySeconds
    )
    {
        var intervals = SourceSettings.ToIntervals(new GitSource { Spec = new GitSourceSpec { Interval = interval } });

        Assert.Equal(
            (TimeSpan.FromSeconds(pollSeconds), TimeSpan.FromSeconds(retrySeconds)),
            (intervals.Poll, intervals.Retry)
        );
    }
}
