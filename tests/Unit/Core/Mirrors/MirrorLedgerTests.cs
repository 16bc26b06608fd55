using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Mirrors;

public sealed class MirrorLedgerTests
{
    private ModelMirror _mirror = new();
    private MirrorLedger _ledger = new();
    private bool _isPending;

    [Fact]
    public void Records_that_were_removed_before_the_mirror_started_are_no_gap()
    {
        Assert.Empty(Check(_mirror.Produce(100).RemoveBefore(40)));
        Assert.Empty(Check(_mirror.Copy().StorePosition(), isOverdue: true));
    }

    [Fact]
    public void Removed_range_of_a_stopped_mirror_is_named_once_and_grows()
    {
        Check(_mirror.Produce(100).Copy().Stop());

        Assert.Equal(["100-599 Skipped"], Check(_mirror.Produce(1000).RemoveBefore(600)));
        Assert.Equal(["100-1099 Skipped"], Check(_mirror.RemoveBefore(1100)));
        Assert.Equal(["100-1099 Skipped"], Check(_mirror.Produce(5).Copy().StorePosition(), isOverdue: true));
        Assert.Equal(2, _ledger.Unpublished.Count);
    }

    [Fact]
    public void Gap_that_the_mirror_has_passed_between_two_checks_is_found()
    {
        Check(_mirror.Produce(100).Copy().StorePosition());

        _mirror.Stop().Produce(1000).RemoveBefore(1100).Produce(30, markers: 1).Produce(3).Copy().StorePosition();

        Assert.Equal(["100-1099 Skipped"], Check(_mirror));
    }

    [Fact]
    public void Records_that_were_copied_and_removed_between_two_checks_are_no_gap()
    {
        Check(_mirror.Produce(100).Copy().StorePosition());

        Assert.Empty(Check(_mirror.Produce(1000).Copy().RemoveBefore(1100), isOverdue: true));
    }

    [Fact]
    public void Removed_marker_after_the_last_copied_record_is_no_gap()
    {
        Check(_mirror.Produce(3, markers: 4).Copy().Stop());

        Assert.Empty(Check(_mirror.RemoveBefore(7)));
    }

    [Fact]
    public void Range_is_unverified_if_markers_could_explain_the_missing_records()
    {
        Check(_mirror.Produce(100).Copy().StorePosition());
        _mirror.Produce(10, markers: 1).Produce(10).Copy().StorePosition().RemoveBefore(121);

        Assert.Empty(Check(_mirror));
        Assert.True(_isPending);
        Assert.Equal(["100-120 Unverified"], Check(_mirror, isOverdue: true));
    }

    [Fact]
    public void Lagging_mirror_that_retention_overtakes_has_a_gap()
    {
        Check(_mirror.Produce(1000));
        Check(_mirror.Copy(100).StorePosition());

        _mirror.Copy(50).RemoveBefore(500).Copy(50).StorePosition();

        Assert.Equal(["100-499 Unverified"], Check(_mirror, isOverdue: true));
    }

    [Theory]
    [InlineData(ConnectorState.Running, "100-199 Skipped")]
    [InlineData(ConnectorState.Paused, "100-199 Unverified")]
    public void Paused_task_may_still_copy_what_it_has_fetched(ConnectorState state, string gap)
    {
        Check(_mirror.Produce(100).Copy().StorePosition());
        _mirror.State = state;

        Assert.Equal([gap], Check(_mirror.Produce(100).RemoveBefore(200), isOverdue: true));
    }

    [Theory]
    [InlineData("first", "second", 150, "0-99 TopicRecreated")]
    [InlineData("first", "second", 10, "0-99 TopicRecreated")]
    [InlineData(null, null, 10, "0-99 LogTruncated")]
    public void Recreated_topic_is_named_once(string? before, string? after, int records, string gap)
    {
        _mirror.TopicId = before;
        Check(_mirror.Produce(100).Copy().Stop());

        Assert.Equal([gap], Check(_mirror.Recreate(after).Produce(records)));
        Assert.Equal([gap], Check(_mirror));
        Assert.Equal([gap], Check(_mirror.Copy().StorePosition()));
        Assert.Equal([gap], Check(_mirror.RemoveBefore(records), isOverdue: true));
    }

    [Fact]
    public void Range_of_a_recreated_topic_ends_at_the_new_position_if_the_mirror_has_resumed()
    {
        Check(_mirror.Produce(100).Copy().StorePosition());

        // The offsets would be the same if the mirror had copied none of these records before the recreation.
        _mirror.Produce(20).Copy().Stop().Recreate("second").Produce(150).Copy().StorePosition();

        Assert.Equal(["0-149 TopicRecreated"], Check(_mirror));
    }

    [Fact]
    public void First_ID_after_an_upgrade_of_the_source_is_no_recreation()
    {
        _mirror.TopicId = null;
        Check(_mirror.Produce(100).Copy().StorePosition());
        _mirror.TopicId = "first";

        Assert.Empty(Check(_mirror));
    }

    [Fact]
    public void Backlog_of_a_deleted_topic_is_named_and_its_recreation_is_found_later()
    {
        Check(_mirror.Produce(100).Copy().Stop().Produce(20));
        _mirror.Exists = false;

        Assert.Equal(["100-119 TopicDeleted"], Check(_mirror));

        _mirror.Exists = true;
        Assert.Equal(["100-119 TopicDeleted", "0-99 TopicRecreated"], Check(_mirror.Recreate("second")));
    }

    [Fact]
    public void Reset_to_the_end_extends_the_gap_beyond_the_removed_range()
    {
        _mirror = new ModelMirror { ResetsToEnd = true };
        Check(_mirror.Produce(100).Copy().Stop());
        Check(_mirror.Produce(200).RemoveBefore(150));

        _mirror.Copy().Produce(5).Copy().StorePosition();

        Assert.Equal(["100-149 Skipped", "150-304 Unverified"], Check(_mirror, isOverdue: true));
    }

    [Fact]
    public void Position_that_is_moved_forward_in_Connect_is_a_gap()
    {
        Check(_mirror.Produce(100).Copy().Stop().Produce(50));
        _mirror.Position = 130;

        Assert.Equal(["100-129 Skipped"], Check(_mirror));
    }

    [Fact]
    public void Topic_that_is_created_later_is_accounted_for_from_offset_0()
    {
        var other = new LedgerRow(new PartitionId("orders.v2", 0), new LedgerEntry(0, 0, 0, 0, 0));
        _ledger = new MirrorLedger { Partitions = [other], Topics = _mirror.Read().Topics };

        Assert.Equal(["0-39 Skipped"], Check(_mirror.Stop().Produce(100).RemoveBefore(40)));
    }

    [Fact]
    public void Annotation_accepts_only_the_gaps_that_it_was_written_for()
    {
        Check(_mirror.Produce(100).Copy().Stop());
        Check(_mirror.Produce(100).RemoveBefore(150));
        var outdated = Approve();
        Check(_mirror.RemoveBefore(160));
        var current = Approve();

        Assert.NotEmpty(_ledger.Accept(outdated).Gaps);
        _ledger = _ledger.Accept(current);
        Assert.Empty(Check(_mirror));
        Assert.Equal(["160-169 Skipped"], Check(_mirror.RemoveBefore(170)));
        Assert.NotEmpty(_ledger.Accept(current).Gaps);

        GrantedApproval Approve() => new($"{MirrorGaps.IdOf(_ledger.Gaps)} until 2099-01-01", "user ada");
    }

    [Fact]
    public void Every_lost_record_is_in_a_gap_and_no_skipped_range_has_a_copied_record()
    {
        var (lostTotal, skippedTotal) = (0, 0);
        for (var seed = 0; seed < 1000; seed++)
        {
            var random = new Random(seed);
            (_mirror, _ledger) = (new ModelMirror(), new MirrorLedger());
            Check(_mirror);
            for (var step = 0; step < 120; step++)
                TakeRandomStep(random, hasMarkers: seed % 2 == 0);
            Check(_mirror.Copy().StorePosition(), isOverdue: true);

            var lost = _mirror.Records.Except(_mirror.Copied).ToList();
            var skipped = _ledger.Gaps.Where(gap => gap.Reason == MirrorGapReason.Skipped).ToList();
            Assert.True(lost.TrueForAll(offset => Covers(_ledger.Gaps, offset)), $"seed {seed} hides a loss");
            Assert.False(_mirror.Copied.Exists(offset => Covers(skipped, offset)), $"seed {seed} invents a loss");
            Assert.InRange(_ledger.Gaps.Count, 0, 10);
            lostTotal += lost.Count;
            skippedTotal += lost.Count(offset => Covers(skipped, offset));
        }

        Assert.InRange(skippedTotal, lostTotal / 10, lostTotal);
        Assert.True(lostTotal > 0);
    }

    [Fact]
    public void Mirror_that_is_recreated_for_a_new_source_cluster_finds_the_recreated_topics()
    {
        _ledger = MirrorLedger.For(MirrorCases.Legacy, null);
        Check(_mirror.Produce(100).Copy().Stop());

        _ledger = MirrorLedger.For(MirrorCases.Legacy, _ledger);

        Assert.Equal(["0-99 TopicRecreated"], Check(_mirror.Recreate("second").Produce(150)));
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    public void First_check_takes_one_removed_offset_for_a_marker(int removed, int gaps)
    {
        _mirror.Produce(100, markers: removed).Copy().StorePosition().RemoveBefore(100 + removed);

        Assert.Equal(gaps, Check(_mirror, isOverdue: true).Length);
    }

    [Theory]
    [InlineData(6, 1500)]
    [InlineData(8, 1000)]
    public void Ledger_forgets_the_excess_of_deleted_partitions_after_a_week(int days, int remembered)
    {
        var rows = Enumerable
            .Range(0, 1500)
            .Select(number => new LedgerRow(new PartitionId("orders.v1", number), new LedgerEntry(5, 5, 5, 5, 5)));
        _ledger = new MirrorLedger { Partitions = [.. rows] };
        _mirror.Exists = false;
        Check(_mirror);

        var (later, _) = _ledger.Check(
            _mirror.Read(),
            new HashSet<PartitionId>(),
            DateTimeOffset.UnixEpoch.AddDays(days)
        );

        Assert.Equal(remembered, later.Partitions.Count);
    }

    private static bool Covers(IEnumerable<MirrorGap> gaps, int offset) =>
        gaps.Any(gap => gap.FirstOffset <= offset && offset <= gap.LastOffset);

    private void TakeRandomStep(Random random, bool hasMarkers)
    {
        switch (random.Next(8))
        {
            case 0 or 1:
                _mirror.Produce(random.Next(8), hasMarkers ? random.Next(3) : 0);
                break;
            case 2:
                _mirror.Copy(random.Next(20));
                break;
            case 3:
                _mirror.StorePosition();
                break;
            case 4:
                _mirror.RemoveBefore(_mirror.Start + random.Next(16));
                break;
            case 5:
                _mirror.Stop();
                break;
            default:
                Check(_mirror, isOverdue: random.Next(3) == 0);
                break;
        }
    }

    private string[] Check(ModelMirror mirror, bool isOverdue = false)
    {
        HashSet<PartitionId> overdue = isOverdue ? [ModelMirror.Partition] : [];
        (_ledger, var pending) = _ledger.Check(mirror.Read(), overdue, DateTimeOffset.UnixEpoch);
        _isPending = pending.Count > 0;
        return [.. _ledger.Gaps.Select(gap => $"{gap.FirstOffset}-{gap.LastOffset} {gap.Reason}")];
    }
}
