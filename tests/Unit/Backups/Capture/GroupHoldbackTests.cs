using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Offsets;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Records;
using OffsetRange = GitOpsKafka.Backup.Capture.OffsetRange;
using PartitionId = GitOpsKafka.Core.Contracts.PartitionId;

namespace GitOpsKafka.Tests.Unit.Backups.Capture;

/// <summary>Follows a group that reads 100 inputs and writes one output for each, at the same offset.</summary>
public sealed class GroupHoldbackTests
{
    private readonly Guid _outputId = Guid.NewGuid();
    private Guid _inputId = Guid.NewGuid();
    private long _inputStart;
    private string? _outputFailure;
    private Func<CopyTask, CopyOutcome> _copy = task => new(task.History, task.End);
    private Checkpoint? _last;

    [Fact]
    public void Offsets_advance_while_transactions_always_span_two_rounds()
    {
        var stored = Enumerable.Range(2, 7).Select(round => Round(committed: round * 10, stable: (round - 2) * 10));

        Assert.Equal([0, 0, 20, 20, 40, 40, 60], stored.ToList());
        Assert.Equal((true, _last!.Time.AddMinutes(-2)), (_last.IsComplete, _last.HeldGroups!.ReadAt!.Value));
    }

    [Fact]
    public void Offsets_of_an_incomplete_checkpoint_do_not_survive_into_an_outage()
    {
        Round(committed: 10, stable: 10);
        _copy = task => new(task.History, 15);
        Round(committed: 20, stable: 20);
        _outputFailure = "no leader";
        Round(committed: 30, stable: 0);

        Assert.Equal(10, Round(committed: 40, stable: 0));
        Assert.Equal((true, "output-0"), (_last!.IsComplete, _last.HeldGroups!.Partition));
    }

    [Fact]
    public void Rewound_group_is_not_moved_forward_and_keeps_no_deleted_records()
    {
        Round(committed: 20, stable: 20);
        _inputStart = 50;

        Assert.Equal(5, Round(committed: 5, stable: 20, watermark: 30));
        Assert.Null(_last!.HeldGroups);
        Assert.Equal(50, _last.Topics[0].Partitions[0].LogStartOffset);
    }

    [Fact]
    public void Earlier_offsets_do_not_apply_to_a_recreated_topic()
    {
        Round(committed: 10, stable: 10);
        Round(committed: 20, stable: 10);
        _inputId = Guid.NewGuid();

        Assert.Equal(0, Round(committed: 30, stable: 10));
        Assert.Equal(0, Round(committed: 40, stable: 20));
    }

    [Theory]
    [InlineData(10, 10)]
    [InlineData(11, 0)]
    public void Offsets_are_unsafe_if_unread_records_are_purged_during_the_copy(long purgedTo, long expected)
    {
        _copy = task => new(task.History, task.End) { Gaps = task.End == 100 ? [new OffsetRange(0, purgedTo)] : [] };

        Assert.Equal(expected, Round(committed: 10, stable: 10));
        Assert.Null(_last!.HeldGroups?.Pending);
    }

    /// <returns>The offset that the checkpoint has.</returns>
    private long Round(long committed, long stable, long? watermark = null)
    {
        var sequence = (_last?.Sequence ?? 0) + 1;
        var now = DateTimeOffset.UnixEpoch.AddMinutes(sequence);
        var input = new PartitionCut(Live("input", _inputId), _inputStart, 100, 100);
        var end = _outputFailure is null ? watermark ?? committed : 0;
        var output = new PartitionCut(Live("output", _outputId), 0, stable, end, _outputFailure);
        var offsets = new Dictionary<string, List<CommittedOffset>?>
        {
            ["app"] = [new(input.Live.Id, committed, null)],
        };
        var cut = new ClusterCut(now, "cluster", [TopicOf(input), TopicOf(output)], new(offsets), Acls: null, []);
        var plan = new RoundPlan(_last, cut, retention: null);
        var draft = plan.Finish(new CopyResult([], [.. plan.Tasks.Select(_copy)]), now);
        _last = new GroupHoldback(_last, plan).Apply(draft) with { Sequence = sequence };
        return Assert.Single(Assert.Single(_last.Groups).Offsets).Offset;
    }

    private static LivePartition Live(string topic, Guid id) =>
        new(id, new PartitionId(topic, 0), Leader: null, LeaderEpoch: 0, Replicas: 1);

    private static TopicCut TopicOf(PartitionCut cut) =>
        new(
            new LiveTopic(cut.Live.Id.Topic, cut.Live.TopicId, IsInternal: false, [cut.Live]),
            new TopicConfiguration(new Dictionary<string, string>(), new Dictionary<string, string>()),
            IsSchemaTopic: false,
            [cut]
        );
}
