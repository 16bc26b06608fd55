using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format.Catalogs;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.BackupProtocol;
using OffsetRange = GitOpsKafka.Backup.Capture.OffsetRange;
using PartitionId = GitOpsKafka.Core.Contracts.PartitionId;

namespace GitOpsKafka.Tests.Unit.Backups.Capture;

/// <summary>Follows one partition through rounds, for the histories that a real broker produces only slowly.</summary>
public sealed class RoundPlanTests
{
    private static readonly PartitionId Orders = new("orders.v1", 0);
    private static readonly TimeSpan Retention = TimeSpan.FromDays(7);

    private Guid _topicId = Guid.NewGuid();
    private DateTimeOffset _now = DateTimeOffset.UnixEpoch;
    private string _cleanupPolicy = "delete";
    private List<CommittedOffset>? _groupOffsets = [];
    private int _leaderEpoch = 3;
    private readonly HashSet<HistoryKey> _repairs = [];
    private Checkpoint? _last;
    private RoundPlan? _plan;

    private PartitionPlan Plan => _plan!.Partitions.Single();

    private PartitionState State => _last!.Topics[0].Partitions[0];

    [Fact]
    public void End_below_the_position_begins_a_new_history()
    {
        Round(end: 10);

        Round(logStart: 2, end: 7);

        Assert.Equal((2L, 2L), (_plan!.Tasks[0].History.Generation, _plan.Tasks[0].From));
        Assert.True(_plan.Partitions.Single().WasTruncated && _last!.IsComplete);
    }

    [Fact]
    public void Records_that_are_deleted_from_an_added_partition_before_it_is_readable_are_a_gap()
    {
        Round(end: 0);
        _last = _last! with { Topics = [_last.Topics[0] with { Partitions = [] }] };
        Round(end: 0, failure: "no leader");

        Round(logStart: 4, end: 10);

        Assert.Equal([(0L, 4L)], _last.Gaps.Select(gap => (gap.FromOffset, gap.ToOffset)));
        Assert.Equal((true, 10L), (_last.IsComplete, State.NextOffset));
    }

    [Fact]
    public void Diverging_epoch_begins_a_new_history_that_the_next_round_copies()
    {
        Round(end: 10);

        Round(end: 20, copy: task => new(task.History, task.From) { IsTruncated = true });
        Assert.Equal(3, _plan!.Tasks[0].LastEpoch);
        Assert.Equal((false, 2L, 0L), (_last!.IsComplete, State.Generation, State.NextOffset));

        Round(end: 20);
        Assert.Equal((true, 2L, 20L), (_last.IsComplete, State.Generation, State.NextOffset));
    }

    [Fact]
    public void History_that_is_truncated_in_its_first_round_keeps_its_blocks_until_the_next()
    {
        Round(end: 10, copy: task => new(task.History, 4) { IsTruncated = true });

        Assert.Equal((false, 1L, 4L), (_last!.IsComplete, State.Generation, State.NextOffset));
    }

    [Fact]
    public void Partition_that_was_unavailable_at_first_has_no_gap()
    {
        Round(end: 0, failure: "no leader");

        Round(logStart: 50, end: 60);

        Assert.Empty(_last!.Gaps);
        Assert.Equal((true, 60L, false), (_last.IsComplete, State.NextOffset, State.IsUnavailable));
    }

    [Fact]
    public void Adjacent_gaps_merge_and_expire_with_the_retention_period()
    {
        Round(end: 10);

        Round(logStart: 20, end: 40, copy: task => Copied(task) with { Gaps = [new OffsetRange(20, 30)] });
        Assert.Equal([new BackupGap("orders.v1", 0, 10, 30, _last!.Time)], _last.Gaps);

        _now += Retention;
        Round(logStart: 30, end: 40);
        Assert.Empty(_last.Gaps);
    }

    [Theory]
    [InlineData(23, true, 1)]
    [InlineData(25, false, 1)]
    [InlineData(25, true, 2)]
    public void Compacted_partition_restarts_only_if_a_tombstone_can_be_missing(int hours, bool holes, long generation)
    {
        _cleanupPolicy = "compact";
        Round(end: 10);
        _now += TimeSpan.FromHours(hours);

        Round(end: 20, copy: task => Copied(task) with { HasCompactedOffsets = holes });

        Assert.Equal((generation, generation == 1), (State.Generation, _last!.IsComplete));
    }

    [Fact]
    public void First_copy_of_a_compacted_partition_restarts_after_a_long_interruption()
    {
        _cleanupPolicy = "compact";
        Round(end: 10, copy: task => new(task.History, 4));
        _now += TimeSpan.FromDays(2);

        Round(end: 10);

        Assert.Equal((2L, 0L), (State.Generation, _plan!.Tasks[0].From));
    }

    [Fact]
    public void Recovery_points_continue_while_a_new_base_is_copied()
    {
        _cleanupPolicy = "compact";
        Round(end: 10);
        _now += Retention;

        Round(end: 20, copy: task => task.IsPendingBase ? new(task.History, 5) : Copied(task));
        Assert.Equal(
            (true, 1L, new PendingBase(2, 5, BeganAt: _now)),
            (_last!.IsComplete, State.Generation, State.PendingBase)
        );

        Round(end: 30);
        Assert.Equal((true, 2L, 30L), (_last.IsComplete, State.Generation, State.NextOffset));
        Round(end: 30);
        Assert.Null(State.PendingBase);
    }

    [Fact]
    public void Unreadable_group_keeps_its_offsets_but_not_in_a_recreated_topic()
    {
        _groupOffsets = [new CommittedOffset(Orders, 4, null), new CommittedOffset(new("unselected", 0), 1, null)];
        Round(end: 10);
        _groupOffsets = null;

        Round(end: 10);
        Assert.Equal([new GroupOffset("orders.v1", 0, 4)], Assert.Single(_last!.Groups).Offsets);

        _topicId = Guid.NewGuid();
        Round(end: 10);
        Assert.Empty(_last.Groups);
    }

    [Fact]
    public void Unfinished_history_of_an_unavailable_partition_is_never_a_recovery_point()
    {
        Round(end: 10);
        Round(end: 20, copy: task => new(task.History, task.From) { IsTruncated = true });

        Round(end: 0, failure: "no leader");
        Round(end: 0, failure: "no leader");

        Assert.False(_last!.IsComplete || Plan.HasBacklog);
    }

    [Fact]
    public void Partition_that_was_never_readable_blocks_only_one_recovery_point()
    {
        Round(end: 0, failure: "no leader");
        Assert.False(_last!.IsComplete);

        Round(end: 0, failure: "no leader");
        Assert.True(_last.IsComplete);
    }

    [Fact]
    public void Leader_with_an_old_epoch_is_a_failure_and_not_a_truncation()
    {
        Round(end: 10);
        _leaderEpoch = 2;

        Round(end: 7);

        Assert.Equal((1L, 10L, true), (State.Generation, State.NextOffset, State.IsUnavailable));
        Assert.Contains("epoch 2", Plan.Failure, StringComparison.Ordinal);
    }

    [Fact]
    public void Slow_first_copy_of_a_compacted_partition_is_kept_and_reported()
    {
        _cleanupPolicy = "compact";
        Round(end: 10, copy: task => new(task.History, 1));
        for (var part = 0; part < 2; part++)
        {
            Assert.False(Plan.IsBaseTooSlow);
            _now += TimeSpan.FromHours(13);
            Round(end: 10, copy: task => new(task.History, task.From + 1) { HasCompactedOffsets = true });
        }

        Assert.Equal((true, 1L), (Plan.IsBaseTooSlow, State.Generation));
    }

    [Fact]
    public void Slow_new_base_is_discarded_until_the_next_period()
    {
        _cleanupPolicy = "compact";
        Round(end: 10);
        _now += Retention;
        Round(end: 10, copy: task => new(task.History, 5));
        _now += TimeSpan.FromHours(25);

        Round(end: 10, copy: task => Copied(task) with { HasCompactedOffsets = true });
        Assert.Equal((true, true, 1L), (Plan.IsBaseTooSlow, _last!.IsComplete, State.Generation));

        Round(end: 10);
        Assert.Empty(_plan!.Tasks);
        _now += Retention;
        Round(end: 10);
        Assert.Equal(5, State.Generation);
    }

    [Fact]
    public void Repair_waits_while_a_group_may_need_deleted_records()
    {
        _groupOffsets = [new(Orders, 3, null)];
        Round(end: 10);
        _repairs.Add(_plan!.Tasks[0].History);
        _groupOffsets = [new(Orders, 6, null)];

        Round(end: 10, logStart: 6);
        Assert.Equal(1, State.Generation);

        Round(end: 10, logStart: 6);
        Assert.Equal(2, State.Generation);
    }

    [Fact]
    public void Repair_that_retention_overtook_waits_for_the_next_log_start()
    {
        Round(end: 10);
        _repairs.Add(_plan!.Tasks[0].History);

        Round(end: 10, copy: task => Copied(task) with { Gaps = [new(0, 4)] });
        Assert.Equal(1, State.Generation);

        Round(end: 10, logStart: 4);
        Assert.Equal((2L, 4L), (State.Generation, State.LogStartOffset));
    }

    [Fact]
    public void Offline_partition_blocks_recovery_points_after_a_lost_checkpoint()
    {
        _last = new Checkpoint
        {
            Sequence = 5,
            Time = _now,
            IsComplete = false,
        };

        Round(end: 0, failure: "no leader");
        Round(end: 0, failure: "no leader");

        Assert.False(_last.IsComplete);
    }

    [Fact]
    public void Repair_continues_beside_recovery_points_and_delays_a_request()
    {
        Round(end: 10);
        var history = _plan!.Tasks[0].History;
        var defects = DefectList.Empty.Add([new RangeFinding(Orders.Topic, history, 2, 4, RangeProblem.Missing)], _now);
        Assert.Empty(new RequestTargets().FindFulfilled([new("final")], _plan, _last!, defects));
        _repairs.Add(history);

        Round(end: 10, copy: task => new(task.History, 5));
        Assert.Equal((true, 1L), (_last!.IsComplete, State.Generation));
        Assert.Empty(new RequestTargets().FindFulfilled([new("final")], _plan, _last, defects));

        Round(end: 10);
        Assert.Equal((5L, 2L), (_plan.Tasks[0].From, State.Generation));
        Assert.Single(new RequestTargets().FindFulfilled([new("final")], _plan, _last, defects));
    }

    [Fact]
    public void New_base_that_fails_is_reported_and_causes_no_early_round()
    {
        _cleanupPolicy = "compact";
        Round(end: 10);
        _now += Retention;
        Round(end: 10, copy: task => new(task.History, 5));
        Assert.True(Plan.HasBacklog);

        Round(end: 10, copy: task => new(task.History, 5) { Failure = "corrupt batch" });

        Assert.Equal(("corrupt batch", false, true), (Plan.BaseFailure, Plan.HasBacklog, _last!.IsComplete));
    }

    [Theory]
    [InlineData(500, 500, 500, 500)]
    [InlineData(999_999, 1, 900, 100)]
    public void Rate_limit_follows_the_backlog_of_the_shards(long first, long second, long firstRate, long secondRate)
    {
        Round(end: 10);
        var task = _plan!.Tasks[0];

        var rates = ShardDispatcher.DivideRate(
            1000,
            [
                [task with { End = first }],
                [task with { End = second }],
            ]
        );

        Assert.Equal((firstRate, secondRate), (rates[0], rates[1]));
    }

    private static CopyOutcome Copied(CopyTask task) => new(task.History, task.End) { LastEpoch = 3 };

    private void Round(long end, long logStart = 0, Func<CopyTask, CopyOutcome>? copy = null, string? failure = null)
    {
        _now += TimeSpan.FromMinutes(1);
        var partition = new LivePartition(_topicId, Orders, Leader: null, _leaderEpoch, Replicas: 1);
        var configuration = new Dictionary<string, string> { ["cleanup.policy"] = _cleanupPolicy };
        var topic = new TopicCut(
            new LiveTopic(Orders.Topic, _topicId, IsInternal: false, [partition]),
            new TopicConfiguration(configuration, configuration),
            IsSchemaTopic: false,
            [new PartitionCut(partition, logStart, end, end, failure)]
        );
        var groups = new GroupCut(new Dictionary<string, List<CommittedOffset>?> { ["billing"] = _groupOffsets });
        _plan = new RoundPlan(
            _last,
            new ClusterCut(_now, "cluster", [topic], groups, Acls: null, []),
            Retention,
            _repairs
        );
        var checkpoint = _plan.Finish(new CopyResult([], [.. _plan.Tasks.Select(copy ?? Copied)]), _now);
        _last = checkpoint with { Sequence = (_last?.Sequence ?? 0) + 1 };
    }
}
