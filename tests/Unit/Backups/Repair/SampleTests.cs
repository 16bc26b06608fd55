using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Repair;

namespace GitOpsKafka.Tests.Unit.Backups.Repair;

public sealed class SampleTests
{
    [Fact]
    public void Pass_takes_each_partition_once()
    {
        var topics = Enumerable.Range(0, 20).Select(number => Topic($"topic-{number}", partitions: 100)).ToList();
        var checkpoint = new Checkpoint
        {
            Time = DateTimeOffset.UnixEpoch,
            IsComplete = true,
            Topics = topics,
        };
        var taken = new List<HistoryRange>();

        for (var cursor = new SampleCursor(); !cursor.IsAtEnd(checkpoint); cursor = cursor with { Ranges = [] })
        {
            cursor = cursor.Continue(checkpoint);
            Assert.InRange(cursor.Ranges.Count, 1, 300);
            taken.AddRange(cursor.Ranges);
        }

        Assert.Equal((2000, 2000), (taken.Count, taken.Distinct().Count()));
    }

    [Fact]
    public void Large_hole_is_named_without_reading_all_of_it()
    {
        var topic = Topic("orders", partitions: 1);
        var findings = new RangeFindings();
        var slice = new Slice(topic, topic.HistoryOf(topic.Partitions[0]), 0, 1001, findings) { MaxHoleBytes = 150 };
        slice.AddStored(1000, hash: 1);

        slice.AddConsumed(0, hash: 1, bytes: 100);
        slice.AddConsumed(1, hash: 1, bytes: 100);

        Assert.True(slice.IsDone);
        Assert.Equal(
            [(RangeProblem.Missing, 0L, 1000L), (RangeProblem.NotCompared, 1000L, 1001L)],
            findings.ToList().Select(range => (range.Problem, range.FromOffset, range.ToOffset))
        );
    }

    [Fact]
    public void Sample_uses_a_tenth_of_the_rate_limit()
    {
        var limits = SampleLoop.LimitsFor(maxBytesPerSecond: 100_000, TimeSpan.FromMinutes(1));

        Assert.Equal((10_000L, 600_000L), (limits.BytesPerSecond, limits.Bytes));
    }

    private static TopicState Topic(string name, int partitions) =>
        new()
        {
            Name = name,
            Id = name,
            Partitions =
            [
                .. Enumerable
                    .Range(0, partitions)
                    .Select(number => new PartitionState
                    {
                        Partition = number,
                        Generation = 1,
                        NextOffset = 1,
                    }),
            ],
        };
}
