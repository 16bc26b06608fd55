using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;
using static GitOpsKafka.Tests.Unit.Core.Planning.ExternalWorld;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

/// <summary>Tests who a difference in the mode Observe is attributed to, and what its commit reports.</summary>
public sealed class ObserveModeFeedbackTests
{
    private static readonly DesiredResource Raised = Topic(""" "partitions":12, "config":{"retention.ms":1000} """);

    private readonly ExternalWorld _world = new ExternalWorld(""", "mode":"Observe" """).HasTopic(
        ("retention.ms", "1000")
    );
    private readonly ProgressAssessor _assessor = new(new FakeTimeProvider(), new FeedbackOptions());
    private DeclaredDifferences _differences = new();
    private Plan _plan = new("", []);

    [Fact]
    public void Commit_waits_for_the_comparison_and_then_reports_that_nothing_was_applied()
    {
        var view = _world.Topics;
        _world.HasInGit(Raised);
        Assert.NotEmpty(Pass().Unfinished);

        _world.Has(Raised, Observed).Topics = null;
        Assert.NotEmpty(Pass().Unfinished);
        Assert.True(_differences.NeedsViews);

        _world.Topics = view;
        var progress = Pass();
        Assert.IsType<Cause.FromCommit>(Assert.Single(_plan.Changes).Cause);
        Assert.StartsWith("nothing was applied: ", Assert.Single(progress.Unapplied).Message, StringComparison.Ordinal);
        List<CommitStatus> statuses = [];
        new CommitStatusTracker(null, statuses.Add).Update(null, progress);
        Assert.Equal(
            (CommitState.Success, "Nothing was applied to 1 differing resource in the mode Observe"),
            (statuses[^1].State, statuses[^1].Description)
        );

        _world.Topics = null;
        Assert.Single(Pass().Unapplied);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_the_later_change_of_a_client_is_drift(bool restarts)
    {
        Declare();
        if (restarts)
            Restart();
        Pass();
        Assert.IsType<Cause.FromCommit>(Assert.Single(_plan.Changes).Cause);
        Assert.Equal(!restarts, _plan.Changes[0].IsBlockUnreported);

        if (restarts)
            Restart();
        _world.HasTopic(("retention.ms", "5"));
        var progress = Pass();

        var drift = Assert.Single(_plan.Changes);
        Assert.IsType<Cause.FromDrift>(drift.Cause);
        Assert.Equal("kafka.config[retention.ms]", Assert.Single(drift.Deltas).Path);
        Assert.Single(progress.Unapplied);
    }

    [Fact]
    public void Difference_after_a_match_is_drift()
    {
        var matching = Topic(""" "config":{"retention.ms":1000} """);
        _world.HasInGit(matching);
        Pass();
        _world.Has(matching, Observed);
        Assert.Empty(Pass().Unfinished);

        _world.HasTopic(("retention.ms", "5"));

        Assert.Empty(Pass().Unapplied);
        Assert.IsType<Cause.FromDrift>(Assert.Single(_plan.Changes).Cause);
    }

    [Theory]
    [InlineData("Ready", "Observed")]
    [InlineData("Stalled", "TopicNotFound")]
    public void Switch_to_Manage_is_pending_until_Kafka_has_responded(string condition, string reason)
    {
        _world.Has(Cluster("")).Topics = null;
        _world.Has(Raised, json => json["status"]!["conditions"] = new JsonArray(Condition(condition, "True", reason)));

        var pending = Pass();
        Assert.Empty(pending.Problems);
        Assert.Equal(Raised.Key, Assert.Single(pending.Unfinished));

        _world.Has(Raised, Stalled("RefusedByKafka"));
        Assert.Equal("RefusedByKafka", Assert.Single(Pass().Problems).Reason);
    }

    private static void Observed(JsonObject json) =>
        json["status"]!["conditions"] = new JsonArray(Condition("Ready", "True", "Observed"));

    private void Declare()
    {
        _world.HasInGit(Raised);
        Pass();
        _world.Has(Raised, Observed);
        Pass();
    }

    /// <summary>Stores the planned block as a worker does, and discards the reconciler's memory.</summary>
    private void Restart()
    {
        var blocked = Conditions.Blocked(null, _plan.Changes[0].Blocked!, 1, DateTimeOffset.UnixEpoch);
        var block = JsonSerializer.SerializeToNode(blocked, ResourceJson.Options);
        _world.Has(Raised, json =>
            json["status"]!["conditions"] = new JsonArray(Condition("Ready", "True", "Observed"), block)
        );
        _differences = new DeclaredDifferences();
    }

    private RevisionProgress Pass()
    {
        _plan = _differences.Attribute(_world.Plan(), _world.World.Revision, _world.Observed);
        var planned = new PlannedRevision(_world.World.Revision, _plan)
        {
            Unapplied = _differences.Unapplied,
            Uncompared = _differences.Uncompared,
        };
        return _assessor.Assess(planned, _world.World.Observed);
    }
}
