using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>One reconciler blocks a creation, and its successor reports only a revision.</summary>
public sealed class AuditCreationTests : AuditTestBase
{
    [Theory]
    [InlineData("platform", 0, "withdrawn")]
    [InlineData("platform", 1, "blocked")]
    [InlineData("platform", 101, "blocked")]
    [InlineData("other", 0, "blocked")]
    public async Task Block_ends_when_its_source_no_longer_plans_the_creation(string source, int count, string outcome)
    {
        var creation = new World().PlanOf(World.Cluster());
        var cause = CauseData.Of(new Cause.FromCommit(SampleEvents.Commit));
        var reason = new BlockReason("Paused", "the source is suspended");
        var block = new PlatformEvent.ChangeBlocked("c0ffee00", creation.Operation, creation.Key, cause, reason, []);
        var commit = SampleEvents.Commit with { Source = ResourceKey.Parse($"GitSource/streaming/{source}") };
        var plan = new Plan("id", [.. Enumerable.Repeat(creation, count)]);
        var revision = ReconcilerEvents.Of(new World().Revision with { Commit = commit }, plan);
        using var index = new AuditIndex(TimeProvider.System);
        var log = new HistoryLog(index);

        Publish("reconciler-2", (100, block));
        Publish("reconciler-3", (200, revision));
        log.Publish(block);
        log.Now = log.Now.AddSeconds(100);
        log.Publish(revision);

        Assert.Matches($"c0ffee00 .* {outcome}  ", (await Harness.RunAsync("audit", "list")).Output);
        var inConsole = Assert.Single(index.Changes(Viewer.Unrestricted, new ChangeFilter(), 0, 10).Items);
        Assert.Equal(outcome, $"{inConsole.State}", ignoreCase: true);
    }
}
