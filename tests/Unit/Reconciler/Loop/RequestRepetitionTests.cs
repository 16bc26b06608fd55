using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class RequestRepetitionTests
{
    private static readonly BlockReason PlacementUnknown = new("PlacementUnknown", "Kafka could not be asked");

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void Requested_change_is_due_again_only_after_the_repeat_interval()
    {
        var log = CreateLog(blockReason: null);

        Assert.False(log.IsDue(Change(null)));
        _time.Advance(TimeSpan.FromMinutes(5));
        Assert.True(log.IsDue(Change(null)));
    }

    [Fact]
    public void Change_is_due_immediately_when_it_is_unblocked() =>
        Assert.True(CreateLog(PlacementUnknown).IsDue(Change(null)));

    [Fact]
    public void Blocked_change_is_published_again_only_if_the_reason_changes()
    {
        var log = CreateLog(PlacementUnknown);

        _time.Advance(TimeSpan.FromHours(1));
        Assert.False(log.IsDue(Change(PlacementUnknown)));
        Assert.True(log.IsDue(Change(PlacementUnknown with { Code = "BrokersNotEmpty" })));
    }

    [Fact]
    public void Block_that_is_missing_from_the_status_is_published_again_after_the_repeat_interval()
    {
        var log = CreateLog(PlacementUnknown);

        Assert.False(log.IsDue(Change(PlacementUnknown) with { IsBlockUnreported = true }));
        _time.Advance(TimeSpan.FromMinutes(5));
        Assert.True(log.IsDue(Change(PlacementUnknown) with { IsBlockUnreported = true }));
    }

    [Fact]
    public void End_of_a_block_is_published_once_per_repeat_interval()
    {
        var log = CreateLog(blockReason: null);
        var endedBlock = new ReportedBlock(Change(null).Key, PlacementUnknown, DateTimeOffset.UnixEpoch);
        Assert.True(log.IsDue(endedBlock));

        log.RecordPublished(new Plan("plan", []), [], [endedBlock]);

        Assert.False(log.IsDue(endedBlock));
        Assert.True(log.IsDue(endedBlock with { Since = endedBlock.Since.AddSeconds(1) }));
        _time.Advance(TimeSpan.FromMinutes(5));
        Assert.True(log.IsDue(endedBlock));
    }

    [Fact]
    public void Block_that_ends_and_returns_is_published_each_time()
    {
        var log = CreateLog(PlacementUnknown);
        var blocked = Change(PlacementUnknown);
        var endedBlock = new ReportedBlock(blocked.Key, PlacementUnknown, DateTimeOffset.UnixEpoch);

        log.RecordPublished(new Plan("plan", []), [], [endedBlock]);
        Assert.True(log.IsDue(blocked));

        log.RecordPublished(new Plan("plan", [blocked]), [blocked], []);
        Assert.False(log.IsDue(blocked));
        Assert.True(log.IsDue(endedBlock));
    }

    private RequestLog CreateLog(BlockReason? blockReason)
    {
        var log = new RequestLog(_time, TimeSpan.FromMinutes(5));
        log.RecordPublished(new Plan("plan", [Change(blockReason)]), [Change(blockReason)], []);
        return log;
    }

    private static Change Change(BlockReason? blockReason) =>
        new(
            "id",
            World.OrdersCluster,
            ChangeOperation.Update,
            new Cause.FromCommit(World.Commit),
            null,
            JsonElement.Parse("{}"),
            [],
            [],
            blockReason
        );
}
