using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format.Catalogs;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Repair;

namespace GitOpsKafka.Tests.Unit.Backups.Repair;

public sealed class DefectListTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Repairs_pause_after_three_copies_until_the_period_has_passed()
    {
        var list = DefectList.Empty;
        for (var generation = 1; generation <= DefectList.MaxRepairs; generation++)
        {
            list = list.Add([Hole(generation)], Now);
            Assert.Equal(generation, Assert.Single(list.FindRepairs(Now)).Generation);
            list = Close(list, Point(generation + 1)).Expire(firstCheckpoint: 100, Now);
        }

        list = list.Add([Hole(generation: 4)], Now);

        Assert.Empty(list.FindRepairs(Now));
        Assert.Single(list.FindRepairs(Now + DefectList.RepairPeriod));
    }

    [Fact]
    public void Defect_that_Kafka_deleted_becomes_one_gap_in_the_next_recovery_point()
    {
        var list = DefectList.Empty.Add([Hole(generation: 1)], Now);
        var deleted = Point(generation: 1, logStart: 25);

        Assert.Empty(list.Close(Point(generation: 1, logStart: 19)));
        Assert.Empty(list.Close(deleted with { IsComplete = false }));
        var gap = Assert.Single(list.AddGaps(list.AddGaps(deleted)).Gaps);
        Assert.Equal((10L, 20L), (gap.FromOffset, gap.ToOffset));
        Assert.Empty(Close(list, deleted).FindRepairs(Now));
    }

    [Fact]
    public void Repaired_defect_affects_earlier_checkpoints_until_they_expire()
    {
        var later = Now + DefectList.RepairPeriod;
        var list = Close(DefectList.Empty.Add([Hole(generation: 1)], Now), Point(generation: 5));

        Assert.Empty(list.Add([Hole(generation: 1)], Now).GetOpen());
        Assert.Empty(list.FindAffecting(Point(generation: 5).Topics));
        Assert.Equal([Hole(generation: 1)], list.Expire(4, later).FindAffecting(Point(generation: 1).Topics));
        Assert.Empty(list.Expire(5, later).Defects);
    }

    [Fact]
    public void Many_ranges_of_a_history_are_joined_without_dropping_one()
    {
        var holes = Enumerable
            .Range(0, 500)
            .Select(index => Hole(1) with { FromOffset = index * 2, ToOffset = (index * 2) + 1 })
            .ToList();

        var open = DefectList.Empty.Add(holes, Now).GetOpen();

        Assert.Equal(RangeFindings.MaxRanges, open.Count);
        Assert.All(holes, hole => Assert.Contains(open, defect => defect.Range.Contains(hole)));
    }

    private static RangeFinding Hole(long generation) =>
        new("orders", new HistoryKey("id", 0, generation), 10, 20, RangeProblem.Missing);

    private static DefectList Close(DefectList list, Checkpoint checkpoint)
    {
        var closed = list.Close(checkpoint);
        return new([.. list.Defects.Select(defect => closed.GetValueOrDefault(defect, defect))]);
    }

    private static Checkpoint Point(long generation, long logStart = 0)
    {
        var partition = new PartitionState
        {
            Partition = 0,
            Generation = generation,
            LogStartOffset = logStart,
            NextOffset = 30,
        };
        var topic = new TopicState
        {
            Name = "orders",
            Id = "id",
            Partitions = [partition],
        };
        return new Checkpoint
        {
            Sequence = generation,
            Time = Now,
            IsComplete = true,
            Topics = [topic],
        };
    }
}
