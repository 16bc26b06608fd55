using GitOpsKafka.Core.Canary;
using GitOpsKafka.Worker.Clusters.Rolling;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Canary;

public sealed class CanaryRestartWaitTests
{
    private static readonly PartitionView Lagging = new(0, 0, [0, 1, 2], [0, 1]);

    private static readonly Observed<KafkaHealthView> Health = new Observed<KafkaHealthView>.Known(
        new KafkaHealthView(
            [new PartitionHealth(CanaryTopic.Name, Lagging, 2), new PartitionHealth("orders", Lagging, 2)],
            null,
            ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>>.Empty
        )
    );

    private readonly FakeTimeProvider _time = new();
    private readonly CatchUpProgress _progress = new();

    [Theory]
    [InlineData(300, 30)]
    [InlineData(10, 10)]
    public void Each_restart_waits_for_the_canary_topic_for_a_limited_time(int limitSeconds, int waitSeconds)
    {
        Assert.Equal([CanaryTopic.Name, "orders"], AwaitedTopics(limitSeconds));
        _time.Advance(TimeSpan.FromSeconds(waitSeconds - 1));
        Assert.Equal([CanaryTopic.Name, "orders"], AwaitedTopics(limitSeconds));

        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(["orders"], AwaitedTopics(limitSeconds));

        _progress.Reset();
        Assert.Equal([CanaryTopic.Name, "orders"], AwaitedTopics(limitSeconds));
    }

    private IEnumerable<string> AwaitedTopics(int limitSeconds) =>
        Assert
            .IsType<Observed<KafkaHealthView>.Known>(
                _progress.LimitCanaryWait(Health, TimeSpan.FromSeconds(limitSeconds), _time)
            )
            .Value.Partitions.Select(partition => partition.Topic);
}
