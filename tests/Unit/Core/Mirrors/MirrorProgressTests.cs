using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Support.Rules;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Mirrors;

public sealed class MirrorProgressTests
{
    private static readonly PartitionId Orders = new("orders.v1", 0);

    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(null, 900)] // Nothing is copied, and retention has deleted the first 100 records.
    [InlineData(49L, 900)]
    [InlineData(899L, 100)]
    [InlineData(999L, 0)]
    [InlineData(5000L, 900)] // The topic was recreated.
    public void Lag_counts_the_offsets_after_the_last_copied_record(long? lastCopied, long lag) =>
        Assert.Equal(lag, Progress(lastCopied, Cluster(100, 1000), Cluster(0, 0)).Lag);

    [Fact]
    public void Denied_group_is_named_because_MirrorMaker_then_finds_no_groups()
    {
        var source = Cluster(0, 10, committed: 5) with { Denied = ["foreign"] };

        var status = Report(new(), Progress(9, source, Cluster(0, 10, committed: 5)), Now);

        Assert.Equal("GroupAccessDenied", Reason(status, MirrorChecks.OffsetsSynced));
        Assert.Contains(status.Conditions, condition => condition.Message.Contains("foreign"));
        Assert.Equal([("billing", true)], status.Groups.Select(each => (each.Name, each.Synced)));
    }

    [Fact]
    public void Share_group_is_listed_as_not_synced()
    {
        var source = Cluster(0, 10, committed: 5) with { Unsupported = ["workers"] };

        var status = Report(new(), Progress(9, source, Cluster(0, 10, committed: 5)), Now);

        Assert.Equal("GroupTypeUnsupported", Reason(status, MirrorChecks.OffsetsSynced));
        Assert.Equal([("workers", false), ("billing", true)], status.Groups.Select(each => (each.Name, each.Synced)));
    }

    [Fact]
    public void Group_without_an_offset_in_the_target_is_not_synced()
    {
        var progress = Progress(999, Cluster(100, 1000, committed: 990), Cluster(0, 900));

        Assert.Equal(new MirroredGroup { Name = "billing" }, Assert.Single(progress.Groups));
        Assert.Equal("GroupsNotSynced", Reason(Report(new(), progress, Now), MirrorChecks.OffsetsSynced));
    }

    [Fact]
    public void Offsets_are_not_synced_if_the_source_shows_no_group()
    {
        var status = Report(new(), Progress(999, Cluster(0, 1000), Cluster(0, 1000)), Now);

        Assert.Equal("NoGroupsSelected", Reason(status, MirrorChecks.OffsetsSynced));
    }

    [Fact]
    public void Mirror_that_only_writes_checkpoints_does_not_report_synced_offsets()
    {
        var json = World.Mirror().Manifest.ToNode();
        json["spec"]!["config"] = new JsonObject { ["sync.group.offsets.enabled"] = false };
        var live = KubeObject.Of(MirrorKind.Instance.Type, json);
        var progress = new Observed<MirrorProgress>.Known(Progress(999, Cluster(0, 1000), Cluster(0, 1000)));

        var status = new KafkaMirrorStatus().WithProgress(live, progress, Now);

        Assert.Equal("GroupSyncDisabled", Reason(status, MirrorChecks.OffsetsSynced));
    }

    [Fact]
    public void Offset_in_an_empty_partition_needs_no_translation() =>
        Assert.True(Progress(null, Cluster(100, 100, committed: 100), Cluster(0, 0)).Groups[0].Synced);

    [Fact]
    public void Duplicates_are_the_additional_lag_of_the_group_in_the_target() =>
        Assert.Equal(
            new MirroredGroup
            {
                Name = "billing",
                Synced = true,
                Duplicates = 40,
            },
            Progress(999, Cluster(100, 1000, committed: 990), Cluster(0, 900, committed: 850)).Groups[0]
        );

    [Fact]
    public void Mirror_is_not_caught_up_while_the_target_lacks_a_partition()
    {
        var empty = new MirrorOffsets(
            new Dictionary<PartitionId, OffsetRange>(),
            new Dictionary<string, GroupOffsets>()
        );

        var status = Report(new(), Progress(null, Cluster(0, 0), empty), Now);

        Assert.Equal("TargetTopicMissing", Reason(status, MirrorChecks.CaughtUp));
    }

    [Theory]
    [InlineData(500, 500, "MirrorStalled")]
    [InlineData(500, 600, "MirrorBehind")]
    [InlineData(998, 998, "MirrorBehind")] // The last offset may be a transaction marker.
    [InlineData(999, 999, "AllRecordsCopied")]
    public void Mirror_is_stalled_if_records_wait_and_the_position_stands_still(long first, long second, string reason)
    {
        var status = Report(new(), Progress(first, Cluster(0, 1000), Cluster(0, 0)), Now);

        status = Report(status, Progress(second, Cluster(0, 1000), Cluster(0, 0)), Now.AddMinutes(6));

        Assert.Equal(reason, Reason(status, MirrorChecks.CaughtUp));
    }

    [Fact]
    public void Unknown_progress_does_not_leave_a_lag_of_zero()
    {
        var status = Report(new(), Progress(999, Cluster(0, 1000), Cluster(0, 1000)), Now);

        status = status.WithProgress(World.Mirror().Manifest, new Observed<MirrorProgress>.Unknown("down"), Now);

        Assert.Null(status.Lag);
        Assert.All(status.Conditions, condition => Assert.Equal("Unknown", condition.Status));
    }

    [Theory]
    [InlineData(MirrorGapReason.Skipped, "False", "RecordsSkipped")]
    [InlineData(MirrorGapReason.TopicRecreated, "False", "SourceTopicRecreated")]
    [InlineData(MirrorGapReason.Unverified, "Unknown", "RecordsUnverified")]
    public void Mirror_with_a_gap_is_not_caught_up(MirrorGapReason cause, string expected, string reason)
    {
        var gap = new MirrorGap
        {
            Topic = "orders.v1",
            FirstOffset = 5,
            LastOffset = 9,
            Reason = cause,
        };
        var others = Enumerable.Repeat(gap with { Partition = 1, Reason = MirrorGapReason.Unverified }, 100);
        MirrorGap[] gaps = cause == MirrorGapReason.Unverified ? [gap, .. others] : [.. others, gap];

        var status = Report(new KafkaMirrorStatus().WithGaps(gaps), Progress(9, Cluster(0, 10), Cluster(0, 5)), Now);

        var condition = status.Conditions.Single(each => each.Type == MirrorChecks.CaughtUp);
        Assert.Equal((expected, reason), (condition.Status, condition.Reason));
        Assert.Contains("offsets 5 to 9 of orders.v1-0; check 101 ranges", condition.Message, StringComparison.Ordinal);
        Assert.EndsWith($"approve: {status.GapsId} until YYYY-MM-DD", condition.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Mirror_is_not_caught_up_while_its_gaps_may_be_incomplete()
    {
        var progress = new Observed<MirrorProgress>.Known(Progress(9, Cluster(0, 10), Cluster(0, 10)));

        var status = new KafkaMirrorStatus().WithProgress(World.Mirror().Manifest, progress, Now, "doubt");

        Assert.Equal("RecordsUnverified", Reason(status, MirrorChecks.CaughtUp));
    }

    [Theory]
    [InlineData("MirrorReady", "ConnectUnreachable")]
    [InlineData("WaitingForSecret", "WaitingForSecret")]
    public void Outage_of_Connect_replaces_the_state_but_not_a_pending_change(string before, string after)
    {
        var live = World.Mirror().Manifest;
        Health health =
            before == "MirrorReady" ? new Health.Ready(before, "ok") : new Health.Progressing(before, "wait");
        var status = new KafkaMirrorStatus { State = "RUNNING" }.WithHealth(live, health, Now);

        status = status.WithOutage(live, "down", Now);

        Assert.Equal((after, "UNKNOWN"), (Reason(status, "Ready"), status.State));
    }

    private static KafkaMirrorStatus Report(KafkaMirrorStatus status, MirrorProgress progress, DateTimeOffset now) =>
        status.WithProgress(World.Mirror().Manifest, new Observed<MirrorProgress>.Known(progress), now);

    private static string Reason(KafkaMirrorStatus status, string type) =>
        status.Conditions.Single(condition => condition.Type == type).Reason;

    private static MirrorProgress Progress(long? lastCopied, MirrorOffsets source, MirrorOffsets target)
    {
        var stored = new ConnectorOffset(
            JsonElement.Parse("""{"cluster": "dev", "topic": "orders.v1", "partition": 0}"""),
            JsonSerializer.SerializeToElement(lastCopied is null ? null : new { offset = lastCopied })
        );
        var positions = new MirrorPositions(MirrorCases.Legacy, [stored]);
        return MirrorProgress.Of(positions, positions.BacklogIn(source), source, target, new HashSet<string>());
    }

    /// <summary>Returns a cluster with one partition, and with the group <c>billing</c> if it has committed.</summary>
    private static MirrorOffsets Cluster(long start, long end, long? committed = null)
    {
        var groups = new Dictionary<string, GroupOffsets>();
        if (committed is { } offset)
            groups["billing"] = new GroupOffsets(new Dictionary<PartitionId, long> { [Orders] = offset }, false);
        return new MirrorOffsets(new Dictionary<PartitionId, OffsetRange> { [Orders] = new(start, end) }, groups);
    }
}
