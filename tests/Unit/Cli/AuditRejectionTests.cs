using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class AuditRejectionTests : AuditTestBase
{
    public AuditRejectionTests()
    {
        var commit = SampleEvents.Commit with { Sha = new string('b', 40) };
        var rejected = new PlatformEvent.RevisionRejected(commit, ["orders.yaml:3:5: unknown field", "another error"]);
        var denied = new PlatformEvent.AdmissionReviewed("r1", false, Orders, "UPDATE", "grace", [], false, ["KT-08"]);
        Publish("reconciler-2", (30, rejected), (200, rejected));
        Publish("webhook-1", (80, denied), (81, denied with { ReviewUid = "r2", IsAllowed = true }));
    }

    [Fact]
    public async Task Rejections_are_listed_only_on_request()
    {
        var result = await ListAsync("-o table");

        Assert.Matches(
            @"GitSource/streaming/platform +- +b{8} +Ada +rejected +- +orders.yaml:3:5: unknown field \(and 1 more\)",
            result.Output
        );
        Assert.Matches("KafkaTopic/streaming/orders +update +- +grace +denied +- +KT-08", result.Output);
        Assert.EndsWith("3 changes, 1 open; 2 rejected or denied\n", result.Error);
        Assert.DoesNotMatch("rejected|denied", (await Harness.RunAsync("audit", "list")).Output);
    }

    [Theory]
    [InlineData("-A", "applied rejected open denied blocked")]
    [InlineData("--author grace", "denied")]
    [InlineData("--commit bbbb", "rejected")]
    [InlineData("--resource topic/streaming/orders", "applied denied")]
    [InlineData("--field partitions", "applied open")]
    [InlineData("-n other", "")]
    public async Task Rejections_are_filtered_and_sorted_with_the_changes(string filter, string outcomes)
    {
        var entries = JsonElement.Parse((await ListAsync($"{filter} -o json")).Output).EnumerateArray();

        Assert.Equal(outcomes, string.Join(' ', entries.Select(entry => entry.GetProperty("outcome").GetString())));
    }

    [Fact]
    public async Task Retries_of_a_denied_change_are_listed_once()
    {
        var denied = new PlatformEvent.AdmissionReviewed("", false, Orders, "UPDATE", "worker", [], false, ["KT-08"]);
        var manual = denied with { User = "grace" };
        Publish("reconciler-3", (300, SampleEvents.Requested("c1", Orders)));
        Publish("reconciler-4", (400, SampleEvents.Requested("c2", Orders)));
        foreach (var second in new[] { 301, 310, 330, 401, 410 })
            Publish($"webhook-{second}", (second, denied with { ReviewUid = $"w{second}" }));
        Publish("webhook-2", (90, manual with { ReviewUid = "m1" }), (320, manual with { ReviewUid = "m2" }));

        Assert.EndsWith("; 2 rejected or denied\n", (await ListAsync("--author worker")).Error);
        Assert.EndsWith("; 3 rejected or denied\n", (await ListAsync("--author grace")).Error);
    }

    [Theory]
    [InlineData("--open")]
    [InlineData("-o name")]
    public async Task Option_that_would_hide_every_rejection_is_a_usage_error(string option) =>
        Assert.Equal(2, (await ListAsync(option)).Code);

    private Task<CliResult> ListAsync(string options) =>
        Harness.RunAsync(["audit", "list", "--include-rejected", .. options.Split(' ')]);
}
