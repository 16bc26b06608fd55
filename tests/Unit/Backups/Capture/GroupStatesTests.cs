using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Offsets;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Tests.Unit.Backups.Capture;

/// <summary>Tests what checkpoints and restores say about groups that Kafka does not report.</summary>
public sealed class GroupStatesTests
{
    private static readonly PartitionId Jobs = new("jobs", 0);

    private static readonly Checkpoint First = new()
    {
        Sequence = 1,
        Time = DateTimeOffset.UnixEpoch,
        IsComplete = true,
        Groups = [new GroupState("workers", [new("jobs", 0, 7)]) { Type = GroupKind.Share }],
    };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Unknown_start_offset_keeps_its_value_and_a_restore_reports_its_age(bool isGroupRead)
    {
        var third = Next(Next(First, isGroupRead, "jobs"), isGroupRead, "jobs");

        var group = Assert.Single(third.Groups);
        Assert.Equal((GroupKind.Share, 7), (group.Type, group.Offsets.Single().Offset));
        Assert.Contains("workers (1970-01-01T00:00:00Z)", WarningOf(third));
    }

    [Fact]
    public void Recreated_topic_does_not_inherit_a_start_offset()
    {
        var second = Next(First, isGroupRead: true);

        Assert.Empty(Assert.Single(second.Groups).Offsets);
        Assert.Contains("no start offset in jobs-0", WarningOf(second));
    }

    [Fact]
    public void Skipped_group_is_logged_once()
    {
        var denied = First with { UnreadableGroups = ["foreign"] };

        Assert.Contains("foreign", SkippedGroups.Describe(denied, reported: First)?.Message);
        Assert.Null(SkippedGroups.Describe(denied, reported: denied));
    }

    private static string WarningOf(Checkpoint checkpoint)
    {
        var selection = new GroupSelection(new() { Id = "undo" });
        selection.Add(checkpoint, new HashSet<string> { "jobs" });
        return Assert.Single(selection.ListWarnings());
    }

    /// <summary>Returns the checkpoint of a round in which Kafka reports no start offset.</summary>
    private static Checkpoint Next(Checkpoint previous, bool isGroupRead, params HashSet<string> continued)
    {
        var partition = new LivePartition(Guid.Empty, Jobs, Leader: null, 0, Replicas: 1);
        var none = new Dictionary<string, string>();
        var live = new LiveTopic(Jobs.Topic, Guid.Empty, IsInternal: false, [partition]);
        var topic = new TopicCut(live, new(none, none), IsSchemaTopic: false, [new(partition, 0, 9, 9)]);
        var offsets = new Dictionary<string, List<CommittedOffset>?> { ["workers"] = isGroupRead ? [] : null };
        var groups = new GroupCut(offsets)
        {
            ShareGroups = new Dictionary<string, List<PartitionId>> { ["workers"] = [Jobs] },
        };
        var cut = new ClusterCut(previous.Time.AddMinutes(1), "cluster", [topic], groups, Acls: null, []);
        return previous with { Time = cut.Time, Groups = [.. new GroupStates(previous, cut, continued).Collect()] };
    }
}
