using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

/// <summary>Tests which statuses and notifications a sequence of assessments causes.</summary>
public sealed class FeedbackTrackerTests
{
    private static readonly Problem Failure = new(ProblemType.Failed, World.OrdersTopic, "KafkaUnreachable", "timeout");

    private readonly FakeTimeProvider _time = new();
    private readonly List<CommitStatus> _statuses = [];
    private readonly List<Notification> _notifications = [];
    private readonly NotificationTracker _tracker;

    public FeedbackTrackerTests() =>
        _tracker = new NotificationTracker(World.Commit.Source, new FeedbackOptions(), _time, _notifications.Add);

    private IEnumerable<string> States => _statuses.Select(status => $"{status.Sha} {status.State}");

    private IEnumerable<string> Summaries => _notifications.Select(sent => sent.Summary.Split(" at commit ")[1]);

    [Fact]
    public void Status_goes_from_pending_to_failure_to_success_and_never_back()
    {
        var tracker = new CommitStatusTracker(null, _statuses.Add);

        foreach (var progress in new[] { Pending("a"), Failed("a", Failure), Pending("a"), Failed("a", Failure) })
            tracker.Update(null, progress);
        tracker.Update(null, Failed("a"));
        tracker.Update(null, Failed("a", Failure));

        Assert.Equal(["a Pending", "a Failure", "a Success"], States);
        Assert.Equal("Failed [KafkaUnreachable] KafkaTopic/streaming/orders.v1: timeout", _statuses[1].Description);
    }

    [Fact]
    public void Status_names_the_risks_of_the_commit()
    {
        var tracker = new CommitStatusTracker(null, _statuses.Add);

        foreach (var progress in new[] { Pending("a"), Failed("a") })
            tracker.Update(null, progress with { Risks = [RiskClass.AccessLoss, RiskClass.DataLoss] });

        Assert.Equal(
            [
                "Waiting for the changes to be applied (risk: data loss, access loss)",
                "All changes are applied (risk: data loss, access loss)",
            ],
            _statuses.Select(status => status.Description)
        );
    }

    [Fact]
    public void Only_a_pending_commit_is_superseded()
    {
        var tracker = new CommitStatusTracker("old", _statuses.Add);

        foreach (var progress in new[] { Pending("a"), Failed("b", Failure), Failed("c") })
            tracker.Update(null, progress);

        Assert.Equal(
            ["old Superseded", "a Pending", "a Superseded", "b Pending", "b Failure", "c Pending", "c Success"],
            States
        );
        Assert.Equal([true, true, true, false, false, false, false], _statuses.Select(status => status.IsInherited));
    }

    [Fact]
    public void Rejected_commit_fails_once_and_the_active_commit_continues()
    {
        var tracker = new CommitStatusTracker(null, _statuses.Add);

        tracker.Update(Rejected("b"), Pending("a"));
        tracker.Update(Rejected("b"), Failed("a"));

        Assert.Equal(["a Pending", "b Failure", "a Success"], States);
        Assert.Equal(("Rejected [KT-07] a.yaml:3: too low", 1), (_statuses[1].Description, _statuses[1].OtherProblems));
    }

    [Fact]
    public void Thousand_failures_that_appear_gradually_cause_two_notifications()
    {
        var failures = Enumerable
            .Range(0, 1_000)
            .Select(index => Failure with { Resource = ResourceKey.Of("KafkaTopic", "streaming", $"t{index}") })
            .ToArray();

        for (var count = 100; count <= 1_000; count += 100)
            Hold(Failed("a", failures[..count]), 5);
        Hold(Failed("a", failures), 120);

        Assert.Equal([300, 700], _notifications.Select(notification => notification.Total));
    }

    [Fact]
    public void Problem_is_notified_once_and_its_end_once_on_the_commit_that_ended_it()
    {
        Hold(Failed("a", Failure), 20);
        Hold(Pending("a"), 1_200);
        Hold(Failed("a", Failure with { Type = ProblemType.Blocked }), 100);
        Hold(Failed("a", Failure with { Reason = "DeadlineExceeded" }), 100);
        Hold(Failed("b", Failure with { Message = "connection refused" }), 20);
        Hold(Failed("b"), 30);
        Hold(Failed("b", Failure), 20);
        Hold(Failed("b") with { Unsettled = new HashSet<ResourceKey> { World.OrdersTopic } }, 600);
        Assert.Equal(["a: 1 failure"], Summaries);

        Hold(Failed("c"), 10);
        Hold(Failed("d"), 600);
        Assert.False(_tracker.IsCollecting);
        Hold(Failed("e", Failure), 20);
        Assert.Equal(["a: 1 failure", "c: 1 resolved problem", "e: 1 failure"], Summaries);
    }

    [Fact]
    public void Recovery_is_not_among_the_problems_of_the_JSON_form()
    {
        Hold(Failed("a", Failure), 20);
        Hold(Failed("b"), 100);

        var json = NotificationBodies.ToJson(_notifications[1], null);

        Assert.Empty(json["problems"]!.AsArray());
        Assert.Equal((0, 1), ((int)json["counts"]!["failed"]!, (int)json["counts"]!["recovered"]!));
        Assert.Equal("KafkaUnreachable", (string?)Assert.Single(json["recovered"]!.AsArray())!["reason"]);
    }

    [Fact]
    public void Failure_belongs_to_the_active_commit_while_the_head_is_rejected()
    {
        Hold(Failed("a", Failure), 100, Rejected("b"));
        Hold(Failed("c"), 100, Valid("c"));

        Assert.Equal(["b: 2 validation errors", "a: 1 failure", "c: 2 resolved problems"], Summaries);
    }

    [Fact]
    public void Unreadable_commit_fails_once_and_an_outage_is_not_its_end()
    {
        var statuses = new CommitStatusTracker(null, _statuses.Add);
        var missing = new DesiredSourceException("PathNotFound", "no folder") { Commit = Valid("b").Commit };

        foreach (var error in new[] { missing, new DesiredSourceException("Unreachable", "timeout"), missing })
        {
            statuses.Update(Valid("a"), Failed("a"), error);
            Hold(Failed("a"), 100, Valid("a"), error);
        }

        Hold(Failed("c"), 100, Valid("c"));

        Assert.Equal(["a Pending", "a Success", "b Failure"], States);
        Assert.Equal(["b: 1 failure", "a: 1 failure", "c: 1 resolved problem"], Summaries);
    }

    [Fact]
    public void Problem_that_ends_during_a_restart_is_notified_as_recovered()
    {
        var world = new World().Has(World.Topic(), ExternalWorld.Stalled("RefusedByKafka"));
        var unreadable = new Condition
        {
            Type = "Reconciling",
            Status = "True",
            Reason = "PathNotFound",
            Message = "no folder",
        };
        _tracker.Inherit([unreadable], ProgressAssessor.ResourcesOf(World.Commit.Source, world.Observed));

        Hold(null, 600);
        Assert.Empty(_notifications);
        Hold(Failed("b"), 100, Valid("b"));

        Assert.Equal(["b: 2 resolved problems"], Summaries);
    }

    [Fact]
    public void Missing_resources_are_not_inherited_as_a_read_error()
    {
        var missing = new Condition
        {
            Type = "Reconciling",
            Status = "True",
            Reason = "ResourcesMissing",
            Message = "1 resource is missing",
        };
        _tracker.Inherit([missing], []);

        Hold(Pending("b"), 100, Valid("b"));

        Assert.Empty(_notifications);
    }

    [Fact]
    public void Scheduled_deletion_is_a_success_with_one_notification_and_no_recovery()
    {
        var deletion = new Problem(ProblemType.Scheduled, World.OrdersTopic, DeletionDelays.Reason, "read by billing");
        var scheduled = Failed("a") with { Scheduled = [deletion], Deferred = 2 };
        new CommitStatusTracker(null, _statuses.Add).Update(null, scheduled);

        Hold(scheduled, 100);
        Hold(Failed("b") with { Scheduled = [deletion with { Message = "no longer read" }] }, 1_000);
        Hold(Pending("b"), 20);
        Hold(Failed("b"), 600);

        Assert.Equal(
            (CommitState.Success, "1 deletion is scheduled, and 2 changes will follow the delay"),
            (_statuses[^1].State, _statuses[^1].Description)
        );
        Assert.Equal(["a: 1 scheduled deletion"], Summaries);
        Assert.Equal([deletion], _notifications[0].Listed);
    }

    [Fact]
    public void Problem_that_is_resolved_quickly_is_not_notified()
    {
        Hold(Failed("a", Failure), 5);
        Hold(Failed("a"), 60);

        Assert.Empty(_notifications);
        Assert.False(_tracker.IsCollecting);
    }

    [Fact]
    public void Reverted_drift_is_notified_once_without_values()
    {
        var world = new World().Has(World.Topic(config: """{"retention.ms":1000}"""));
        world.ReplaceSpec(World.Topic(config: """{"retention.ms":4242}"""));
        var drift = world.PlanOf(World.Topic(config: """{"retention.ms":1000}"""));

        for (var round = 0; round < 3; round++)
        {
            _tracker.RecordRequested([drift]);
            Hold(Failed("a"), 120);
        }

        var problem = Assert.Single(Assert.Single(_notifications).Listed);
        Assert.Equal(ProblemType.Drift, problem.Type);
        Assert.EndsWith(" changed spec.config[retention.ms]; reverting it", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rejected_commit_is_notified_once()
    {
        Hold(Failed("a"), 300, Rejected("b"));

        Assert.Equal(
            "GitSource/gitopskafka/platform at commit b: 2 validation errors",
            Assert.Single(_notifications).Summary
        );
    }

    private static RevisionProgress Pending(string sha) =>
        new(World.Commit with { Sha = sha }, [], new HashSet<ResourceKey> { World.OrdersTopic });

    /// <summary>Without problems, the commit is applied.</summary>
    private static RevisionProgress Failed(string sha, params Problem[] problems) =>
        new(World.Commit with { Sha = sha }, problems, problems.Select(problem => problem.Resource).ToHashSet());

    private static Revision Rejected(string sha)
    {
        var error = new ManifestError("a.yaml", 3, 1, null, "KT-07", "too low");
        return new World().Revision with { Commit = World.Commit with { Sha = sha }, Errors = [error, error] };
    }

    private static Revision Valid(string sha) => new World().Revision with { Commit = World.Commit with { Sha = sha } };

    private void Hold(
        RevisionProgress? progress,
        int seconds,
        Revision? latest = null,
        DesiredSourceException? readError = null
    )
    {
        for (var elapsed = 0; elapsed < seconds; elapsed += 5)
        {
            _tracker.Update(latest, readError, progress);
            _time.Advance(TimeSpan.FromSeconds(5));
        }
    }
}
