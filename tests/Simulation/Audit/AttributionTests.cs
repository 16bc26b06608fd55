using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Views;

namespace GitOpsKafka.Tests.Simulation.Audit;

/// <summary>Alice's team owns the namespace <c>streaming</c>, and Bob's team owns <c>bank</c>.</summary>
public sealed class AttributionTests : AuditScenario
{
    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
    private static readonly ResourceKey Export = ResourceKey.Parse("KafkaConnector/streaming/export");
    private static readonly ResourceKey BankConnect = ResourceKey.Parse("ExternalKafkaConnect/bank/legacy");
    private static readonly ResourceKey Ledger = ResourceKey.Parse("KafkaConnector/bank/ledger");

    [Fact]
    public void Stuck_connector_keeps_its_commit_while_another_team_commits() =>
        Platform.Run(async () =>
        {
            Platform.Environment.Connects.Group(Legacy).Rejection = "the plugin is not installed";
            var alice = await CommitAsAsync("alice", "shop.yaml", Service(Legacy) + ConnectorYaml(Export, "orders"));
            var bob = new List<string>();
            for (var number = 0; number < 20; number++)
                bob.Add(await CommitAsBobAsync(number));

            var stuck = Assert.Single(ChangesOf(Export));
            Assert.Equal((ChangeOperation.Create, alice), (stuck.Operation, stuck.Cause!.Commit.Sha));
            var attempts = EventsOf<PlatformEvent.ChangeStarted>(Export).Select(started => started.Attempt).ToList();
            Assert.True(attempts.Count > 2);
            Assert.Equal(Enumerable.Range(1, attempts.Count), attempts);
            Assert.Equal(bob, ChangesOf(Ledger).Select(change => change.Cause!.Commit.Sha));
            AssertTeamsSeeOnlyTheirCommits();

            Platform.KillReconciler();
            await Platform.WaitAsync(minutes: 1);
            Platform.Environment.Connects.Group(Legacy).Rejection = null;
            await CommitAsBobAsync(20);
            await Platform.WaitAsync(minutes: 10);
            Assert.Equal("applied", ChangesOf(Export)[^1].Outcome);
            Assert.All(ChangesOf(Export), change => Assert.StartsWith("alice", change.Cause!.Commit.Author));
            AssertTeamsSeeOnlyTheirCommits();
        });

    [Fact]
    public void Commits_that_are_fetched_together_keep_their_own_changes() =>
        Platform.Run(async () =>
        {
            var created = Platform.PushAs("alice", "topic.yaml", TopicYaml(Topic));
            await CommitAsBobAsync(0);
            var deleted = Platform.PushAs("alice", "topic.yaml", null);
            await CommitAsBobAsync(1);

            Assert.Equal(
                [("applied", created), ("applied", deleted)],
                ChangesOf(Topic).Select(change => (change.Outcome, change.Cause!.Commit.Sha))
            );
            AssertTeamsSeeOnlyTheirCommits();
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Blocked_deletion_is_not_attributed_to_a_later_commit() =>
        Platform.Run(async () =>
        {
            await CommitAsAsync("alice", "topic.yaml", TopicYaml(Topic, spec: "deletionProtection: true"));
            var deletion = await CommitAsAsync("alice", "topic.yaml", null);
            await CommitAsBobAsync(0);
            await CommitAsBobAsync(1);
            Assert.Equal(deletion, Assert.Single(EventsOf<PlatformEvent.ChangeBlocked>(Topic)).Cause.Commit.Sha);

            Platform.KillReconciler();
            await Platform.WaitAsync(minutes: 1);
            AssertTeamsSeeOnlyTheirCommits();
        });

    [Fact]
    public void Resource_that_is_created_again_after_drift_keeps_its_commit() =>
        Platform.Run(async () =>
        {
            var alice = await CommitAsAsync("alice", "topic.yaml", TopicYaml(Topic));
            await CommitAsBobAsync(0);
            var key = ResourceKinds.ObjectOf(Topic);
            await Platform.Environment.Kubernetes.DeleteAsync(key, null, SimulatedUser.Person, default);
            await Platform.WaitAsync(minutes: 1);
            Assert.Equal(ChangeOperation.Restore, ChangesOf(Topic)[^1].Operation);
            Platform.KillReconciler();
            await Platform.WaitAsync(minutes: 1);

            await PatchAsync(Topic, """{"spec": {"deletionProtection": true}}""");
            await Platform.WaitAsync(minutes: 6);

            Assert.Equal("commit", ChangesOf(Topic)[^1].Cause!.Kind);
            Assert.Equal(alice, ChangesOf(Topic)[^1].Cause!.Commit.Sha);
        });

    [Fact]
    public void Reverting_drift_does_not_replace_the_commit_of_a_later_retry() =>
        Platform.Run(async () =>
        {
            var alice = await CommitAsAsync("alice", "topic.yaml", TopicYaml(Topic));
            await CommitAsBobAsync(0);
            await PatchAsync(Topic, """{"spec": {"config": {"retention.ms": 1}}}""");
            await Platform.WaitAsync(minutes: 1);
            Platform.KillReconciler();
            await Platform.WaitAsync(minutes: 1);

            // A field that Git does not declare is no drift, but a worker must still settle the new generation.
            await PatchAsync(Topic, """{"spec": {"deletionProtection": true}}""");
            await Platform.WaitAsync(minutes: 6);

            Assert.Equal(["commit", "drift", "commit"], ChangesOf(Topic).Select(change => change.Cause!.Kind));
            Assert.Equal(alice, ChangesOf(Topic)[^1].Cause!.Commit.Sha);
            AssertTeamsSeeOnlyTheirCommits();
        });

    [Fact]
    public void Recreating_a_resource_does_not_replace_the_commit_of_a_later_retry() =>
        Platform.Run(async () =>
        {
            var alice = await CommitAsAsync("alice", "topic.yaml", TopicYaml(Topic));
            Platform.KillReconciler();
            await Platform.WaitAsync(minutes: 1);
            await CommitAsBobAsync(0);
            await Platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(Topic), null, default);
            await Platform.WaitAsync(minutes: 3);
            await CommitAsBobAsync(1);

            await PatchAsync(Topic, """{"spec": {"deletionProtection": true}}""");
            await Platform.WaitAsync(minutes: 6);

            Assert.Equal(["commit", "drift", "commit"], ChangesOf(Topic).Select(change => change.Cause!.Kind));
            Assert.Equal(alice, ChangesOf(Topic)[^1].Cause!.Commit.Sha);
        });

    private Task<string> CommitAsBobAsync(int number) =>
        CommitAsAsync("bob", "bank.yaml", Service(BankConnect) + ConnectorYaml(Ledger, $"ledger{number}"));

    private void AssertTeamsSeeOnlyTheirCommits()
    {
        using var index = new AuditIndex(Platform.Environment.Clock);
        foreach (var record in Platform.Environment.Bus.Records)
            index.Add(record);

        var (alice, bob) = (ReadConsole(index, "streaming"), ReadConsole(index, "bank"));
        Assert.Contains("Work of alice", alice);
        Assert.DoesNotContain("bob", alice);
        Assert.Contains("Work of bob", bob);
        Assert.DoesNotContain("alice", bob);
        Assert.All(index.Commits(Viewer.Unrestricted, new CommitFilter { Text = "bob" }, 0, 100).Items, commit =>
            Assert.Equal(CommitState.Applied, commit.State)
        );
    }

    /// <summary>Returns all commits, changes and events that the console shows to the members of a namespace.</summary>
    private static string ReadConsole(AuditIndex index, string @namespace)
    {
        var viewer = Viewer.OfNamespaces(@namespace);
        var events = index.Events(viewer, new EventFilter(), 0, 10_000).Items;
        return JsonSerializer.Serialize<object[]>([
            index.Commits(viewer, new CommitFilter(), 0, 10_000),
            index.Changes(viewer, new ChangeFilter(), 0, 10_000),
            events.Select(item => new EventQuery(index).Run(new ViewRequest(viewer, _ => item.Id, _ => null))).ToList(),
        ]);
    }
}
