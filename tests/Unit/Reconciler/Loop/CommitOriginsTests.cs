using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class CommitOriginsTests
{
    private static readonly Commit Older = World.Commit with { Sha = new string('b', 40), Author = "Bob" };

    private readonly CommitOrigins _origins = new();

    [Theory]
    [InlineData("shop/orders.yaml:1", "shop/orders.yaml", true)]
    [InlineData("shop/orders.yaml:1", "shop/payments.yaml", false)]
    [InlineData("shop/kustomization.yaml:12", "shop/payments.yaml", true)]
    [InlineData("shop/Chart.yaml:12", "shop/values.yaml", true)]
    public void New_manifest_belongs_to_the_commit_that_edited_its_source(string location, string edited, bool isOlder)
    {
        var desired = World.Topic() with { Location = location };
        var world = new World().HasInGit(desired);
        ImmutableArray<PastCommit> history = [new(World.Commit, ["bank"]), new(Older, ["shop/", edited])];

        _origins.Update(world.Revision with { History = history }, world.Observed);

        Assert.Equal(isOlder ? Older : World.Commit, _origins.Find(world.PlanOf(desired), live: null));
    }

    [Fact]
    public void Applied_manifest_keeps_its_commit_even_if_the_history_no_longer_has_it()
    {
        var desired = World.Topic();
        var world = new World().HasInGit(desired);
        var change = world.PlanOf(desired);
        var live = Apply(desired, world, changedIn: Older.Sha);

        _origins.Update(world.Revision, world.Observed);
        var origin = _origins.Find(change, live);

        var cause = CauseData.Of(new Cause.FromCommit(World.Commit) { ChangedIn = origin });
        Assert.Equal((Older.Sha, "", ""), (cause.Commit.Sha, cause.Commit.Author, cause.Commit.Message));
        Assert.Equal((World.Commit.Sha, World.Commit.Sequence), (cause.ActiveCommit.Sha, cause.ActiveCommit.Sequence));
    }

    [Theory]
    [InlineData("shop/orders.yaml", true)]
    [InlineData("shop/payments.yaml", false)]
    public void Manifest_whose_record_was_lost_belongs_to_its_last_edit_or_to_no_commit(string edited, bool isKnown)
    {
        var desired = World.Topic() with { Location = "shop/orders.yaml:1" };
        var world = new World().HasInGit(desired);
        ImmutableArray<PastCommit> history = [new(World.Commit, ["bank"]), new(Older, ["shop/", edited])];

        _origins.Update(world.Revision with { History = history }, world.Observed);

        Assert.Equal(
            isKnown ? Older : null,
            _origins.Find(world.PlanOf(desired), Apply(desired, world, changedIn: ""))
        );
    }

    [Theory]
    [InlineData("-1")]
    [InlineData("1000")]
    public void First_change_in_the_mode_Manage_belongs_to_the_commit_that_set_the_mode(string retentionInKafka)
    {
        var topic = ExternalWorld.Topic(""" "config":{"retention.ms":1000} """);
        var observing = new ExternalWorld(""", "mode":"Observe" """).Has(topic);
        var managing = new ExternalWorld()
            .HasTopic(("retention.ms", retentionInKafka))
            .Has(topic, json =>
                json["status"]!["conditions"] = new JsonArray(ExternalWorld.Condition("Ready", "True", "Observed"))
            );
        var manage = World.Commit with { Sha = new string('c', 40), Sequence = World.Commit.Sequence + 1 };

        _origins.Update(observing.World.Revision, observing.Observed);
        _origins.Update(managing.World.Revision with { Commit = manage }, managing.Observed);

        Assert.Equal(manage, _origins.Find(managing.Change(), managing.Observed.Find(topic.Manifest.Key)));
    }

    private static KubeObject Apply(DesiredResource desired, World world, string changedIn)
    {
        var applied = ResourceWrite.Plan(desired, World.Commit, world.Observed)!.Desired;
        var record = AppliedManifest.For(applied) with { ChangedIn = changedIn };
        var json = applied.ToNode();
        json["status"] = JsonSerializer.SerializeToNode(new { LastApplied = record }, ResourceJson.Options);
        return KubeObject.Of(applied.Key.Type, json);
    }
}
