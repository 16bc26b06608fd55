using GitOpsKafka.Worker.Clusters.Scaling;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

public sealed class WriteRateMeterTests
{
    private static readonly PartitionId Partition = new("orders.v1", 0);

    private readonly FakeTimeProvider _time = new();
    private readonly WriteRateMeter _meter = new();

    [Fact]
    public void Rate_is_known_after_ten_seconds()
    {
        Assert.Null(Sample(seconds: 0, bytes: 1000));
        Assert.Null(Sample(seconds: 9, bytes: 1900));
        Assert.Equal(120, Sample(seconds: 1, bytes: 2200));
    }

    [Fact]
    public void Sample_from_an_hour_ago_is_discarded()
    {
        Assert.Null(Sample(seconds: 0, bytes: 1000));
        Assert.Null(Sample(seconds: 3600, bytes: 9000));
        Assert.Equal(10, Sample(seconds: 10, bytes: 9100));
    }

    [Fact]
    public void Rate_is_measured_even_if_all_samples_are_far_apart()
    {
        Assert.Null(Sample(seconds: 0, bytes: 1000));
        Assert.Null(Sample(seconds: 90, bytes: 1900));
        Assert.Equal(10, Sample(seconds: 90, bytes: 2800));
    }

    /// <summary>Advances the clock and passes the partition's size to the meter.</summary>
    /// <param name="seconds">The time since the previous sample.</param>
    /// <returns>The rate in bytes per second, or null until it has been measured.</returns>
    private long? Sample(int seconds, long bytes)
    {
        _time.Advance(TimeSpan.FromSeconds(seconds));
        var directory = new LogDirContents(
            new LogDirView("/data", 1 << 30, 1 << 29, IsOffline: false),
            [new ReplicaSize(Partition, bytes, 0, IsFuture: false)]
        );
        var logDirs = new Observed<ImmutableArray<LogDirContents>>.Known([directory]);
        _meter.AddSample(
            new KafkaPlacementView(
                new KafkaView("id", 0, []),
                [],
                [],
                ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>.Empty.Add(0, logDirs)
            ),
            _time
        );
        return _meter.Rates?[Partition];
    }
}
