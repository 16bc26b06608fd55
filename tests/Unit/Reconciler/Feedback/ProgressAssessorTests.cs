using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

public sealed class ProgressAssessorTests
{
    private static readonly TimeSpan ApplyTimeout = TimeSpan.FromMinutes(5);

    private readonly FakeTimeProvider _time = new();
    private readonly ProgressAssessor _assessor;

    private readonly World _world = new World()
        .HasInGit(World.Cluster(), World.Topic())
        .Has(World.Cluster())
        .HasNodesOf(World.Cluster());

    public ProgressAssessorTests() => _assessor = new ProgressAssessor(_time, new FeedbackOptions());

    [Theory]
    [InlineData("Ready", "Created", 1, "applied")]
    [InlineData("Reconciling", "Progressing", 1, "pending")]
    [InlineData("Reconciling", "NodesNotReady", 1, "pending")]
    [InlineData("Stalled", "RefusedByKafka", 1, "Failed RefusedByKafka")]
    [InlineData("RetryPending", "KafkaUnreachable", 1, "Failed KafkaUnreachable")]
    [InlineData("Stalled", "RefusedByKafka", 0, "pending")]
    public void Status_of_a_written_resource_decides(string condition, string reason, int generation, string expected)
    {
        HasTopic(condition, reason, generation);

        Assert.Equal(expected, Assess());
    }

    [Fact]
    public void Unready_pods_do_not_delay_a_later_commit()
    {
        HasTopic("Reconciling", "NodesNotReady");

        Assert.Equal("applied", Assess(sha: "later"));
    }

    [Fact]
    public void Change_that_is_never_written_fails_after_the_timeout()
    {
        Assert.Equal("pending", Assess());
        _time.Advance(ApplyTimeout);
        Assert.Equal("Failed DeadlineExceeded", Assess());
    }

    [Fact]
    public void Missing_cluster_fails_after_the_timeout()
    {
        HasTopic("Reconciling", "ClusterNotFound");

        Assert.Equal("pending", Assess());
        _time.Advance(ApplyTimeout);
        Assert.Equal("Failed ClusterNotFound", Assess());
    }

    [Theory]
    [InlineData("PasswordNotFound", "Failed PasswordNotFound")]
    [InlineData("KafkaUnreachable", "pending")]
    public void Only_a_wait_for_a_user_fails_before_its_deadline(string reason, string expected)
    {
        HasTopic("Reconciling", reason);

        Assert.Equal("pending", Assess());
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("pending", Assess());
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(expected, Assess());
    }

    [Fact]
    public void Earlier_failure_does_not_fail_its_fix_but_a_new_one_does()
    {
        HasTopic("Stalled", "RefusedByKafka");
        _world.HasInGit(World.Topic(partitions: 12));
        Assert.Equal("pending", Assess());

        HasTopic("RetryPending", "KafkaUnreachable");
        Assert.Equal("Failed KafkaUnreachable", Assess());
    }

    [Fact]
    public void Blocked_change_is_a_problem()
    {
        _world.Has(World.Topic(isProtected: true)).RemoveFromGit(World.OrdersTopic);

        Assert.Equal("Blocked DeletionProtected", Assess());
    }

    [Fact]
    public void Delayed_deletion_is_scheduled_and_has_no_deadline()
    {
        HasTopic("Stalled", "RefusedByKafka");
        var plan = _world.RemoveFromGit(World.OrdersTopic).ApprovesDeletionOf(World.Topic()).Plan();
        var delay = new BlockReason(DeletionDelays.Reason, "the topic is deleted tomorrow; group billing reads it");
        var deletion = Assert.Single(plan.Changes) with { Blocked = delay };
        var follower = deletion with { Key = World.OrdersCluster, Blocked = new(DeletionDelays.Pending, "later") };
        var planned = new PlannedRevision(_world.Revision, plan with { Changes = [deletion, follower] });
        var unreported = planned with { Plan = plan with { Changes = [deletion with { IsBlockUnreported = true }] } };

        var starting = _assessor.Assess(unreported, _world.Observed);
        Assert.Equal((1, 0), (starting.Unfinished.Count, starting.Scheduled.Count));
        _assessor.Assess(planned, _world.Observed);
        _time.Advance(TimeSpan.FromDays(1));
        var progress = _assessor.Assess(planned, _world.Observed);

        Assert.Empty(progress.Problems);
        Assert.Empty(progress.Unfinished);
        Assert.Equal(1, progress.Deferred);
        Assert.Equal(delay.Explanation, Assert.Single(progress.Scheduled).Message);
    }

    [Fact]
    public void Ordered_change_fails_if_nothing_precedes_it()
    {
        var plan = _world.Plan();
        var waiting = Assert.Single(plan.Changes) with { Blocked = new BlockReason("HandoverPending", "waiting") };
        var planned = new PlannedRevision(_world.Revision, plan with { Changes = [waiting] });

        Assert.Empty(_assessor.Assess(planned, _world.Observed).Problems);
        _time.Advance(ApplyTimeout * 2);

        Assert.Equal("DeadlineExceeded", Assert.Single(_assessor.Assess(planned, _world.Observed).Problems).Reason);
    }

    [Fact]
    public void Suspended_change_stays_pending()
    {
        var paused = PlanPolicy.Default with { IsPaused = true };

        Assess(paused);
        _time.Advance(ApplyTimeout);

        Assert.Equal("pending", Assess(paused));
    }

    [Fact]
    public void Drift_and_resources_outside_Git_do_not_count()
    {
        _world.Has(World.Topic()).ReplaceSpec(World.Topic(config: """{"retention.ms":1}""", replicas: 2));
        _world.Edit(key => key.Name == "orders.v1", json => json["status"]!["observedGeneration"] = 2);
        _world.HasUnmanaged(World.Topic("manual"));

        Assert.Equal(2, _world.Plan().Changes.Length);
        Assert.Equal("applied", Assess());
    }

    [Fact]
    public void Deleted_resource_is_unfinished_and_fails_after_the_timeout()
    {
        var change = Assert.Single(_world.Plan().Changes) with { Cause = new Cause.FromDrift(World.Commit, []) };
        var planned = new PlannedRevision(_world.Revision, _world.Plan() with { Changes = [change] });

        Assert.Equal(change.Key, Assert.Single(_assessor.Assess(planned, _world.Observed).Unfinished));
        _time.Advance(ApplyTimeout);
        Assert.Equal("DeadlineExceeded", Assert.Single(_assessor.Assess(planned, _world.Observed).Problems).Reason);
    }

    private void HasTopic(string condition, string reason, int observedGeneration = 1) =>
        _world
            .Has(World.Topic())
            .Edit(
                key => key.Name == "orders.v1",
                json =>
                    json["status"] = JsonNode.Parse(
                        $$"""
                        {"observedGeneration":{{observedGeneration}},
                         "conditions":[{"type":"{{condition}}","status":"True",
                         "reason":"{{reason}}","message":"text","lastTransitionTime":"2026-01-01T00:00:00Z"}]}
                        """
                    )
            );

    private string Assess(PlanPolicy? policy = null, string? sha = null)
    {
        var revision = _world.Revision with { Commit = World.Commit with { Sha = sha ?? World.Commit.Sha } };
        var plan = Planner.Plan(revision, _world.Observed, policy ?? PlanPolicy.Default, includeInProgress: true);
        var progress = _assessor.Assess(new PlannedRevision(revision, plan), _world.Observed);
        if (progress.Problems is [var problem])
            return $"{problem.Type} {problem.Reason}";
        return progress.Unfinished.Count == 0 ? "applied" : "pending";
    }
}
