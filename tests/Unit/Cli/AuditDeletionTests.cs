using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class AuditDeletionTests : AuditTestBase
{
    private const string ChangeId = "de1e7ed0";

    [Theory]
    [InlineData("ada", 99, "deleted by ada")]
    [InlineData("ada", 102, "deleted by ada")]
    [InlineData("system:serviceaccount:kube-system:namespace-controller", 99, "deleted with its namespace")]
    [InlineData("deleted-an-earlier-resource", 2, "deleted outside Git")]
    public async Task Recreation_names_who_deleted_the_resource(string user, int second, string expected)
    {
        var review = new PlatformEvent.AdmissionReviewed("r1", true, Orders, "DELETE", user, [], false, []);
        var dryRun = review with { ReviewUid = "r2", User = "grace", IsDryRun = true };
        var delta = new FieldDelta(Orders.ToString(), null, null);
        var request = SampleEvents.Requested(ChangeId, Orders) with
        {
            Operation = ChangeOperation.Restore,
            Cause = CauseData.Of(new Cause.FromDrift(SampleEvents.Commit, [])),
        };
        Publish("webhook-1", (second, review), (103, dryRun));
        Publish(
            "reconciler-2",
            (100, new PlatformEvent.DriftDetected(ChangeId, Orders, SampleEvents.Commit, [], [delta])),
            (100, request)
        );

        var list = await Harness.RunAsync("audit", "list");
        var show = await Harness.RunAsync("audit", "show", ChangeId);

        Assert.Matches($"{ChangeId} .* restore .* {expected} ", list.Output);
        Assert.Matches($"cause +{expected} at ", show.Output);
        Assert.Contains("the resource was deleted outside Git", show.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reverted_delayed_deletion_is_withdrawn_and_stays_so()
    {
        Publish("reconciler-2", (100, Delayed(ChangeId)));
        Assert.Matches($"{ChangeId} .* blocked  ", await ListAsync());

        Publish("reconciler-3", (110, Unblocked()));
        Assert.Matches($@"{ChangeId} .* withdrawn .*\[DeletionDelayed\]", await ListAsync());
        Assert.Matches("outcome +withdrawn", (await Harness.RunAsync("audit", "show", ChangeId)).Output);

        Publish("reconciler-4", (120, SampleEvents.Requested("c0ffee00", Orders)));
        Assert.Matches($"{ChangeId} .* withdrawn ", await ListAsync());
        Assert.Matches("b10c .* blocked  ", await ListAsync());
    }

    [Fact]
    public async Task Deletion_that_is_blocked_again_after_a_revert_is_blocked()
    {
        Publish("reconciler-2", (100, Delayed(ChangeId)), (110, Unblocked()), (110, Delayed(ChangeId)));

        Assert.Matches($"{ChangeId} .* blocked  ", await ListAsync());
    }

    [Fact]
    public async Task Deletion_that_proceeds_under_another_id_is_not_withdrawn()
    {
        var request = SampleEvents.Requested("c0ffee00", Orders) with { Operation = ChangeOperation.Delete };
        Publish("reconciler-2", (100, Delayed(ChangeId)), (110, Unblocked()), (111, request));

        Assert.Matches($"{ChangeId} .* superseded .* by change c0ffee00", await ListAsync());
    }

    [Fact]
    public async Task Only_the_newest_block_of_a_resource_is_blocked()
    {
        Publish("reconciler-2", (100, Delayed(ChangeId)), (110, Delayed("c0ffee00")));

        Assert.Matches($"{ChangeId} .* superseded .* by change c0ffee00", await ListAsync());
        Assert.Matches("c0ffee00 .* blocked  ", await ListAsync());
    }

    private static PlatformEvent.ChangeBlocked Delayed(string id) =>
        new(
            id,
            ChangeOperation.Delete,
            Orders,
            CauseData.Of(new Cause.FromCommit(SampleEvents.Commit)),
            new BlockReason(DeletionDelays.Reason, "the topic is deleted 24h after the commit is applied"),
            []
        );

    private static PlatformEvent.ChangeUnblocked Unblocked() =>
        new(Orders, DeletionDelays.Reason, SampleEvents.Noon.AddSeconds(101));

    private async Task<string> ListAsync() => (await Harness.RunAsync("audit", "list")).Output;
}
