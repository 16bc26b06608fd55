using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Tests.Unit.Platform.Events;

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
}
