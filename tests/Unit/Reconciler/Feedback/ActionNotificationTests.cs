using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

public sealed class ActionNotificationTests
{
    private const string Text = "replace orders-brokers-1, because machine <node-1> was deleted";

    private readonly FakeTimeProvider _time = new();
    private readonly List<Notification> _sent = [];
    private readonly NotificationTracker _tracker;
    private readonly AutomaticAction _action;

    public ActionNotificationTests()
    {
        _tracker = new NotificationTracker(World.Commit.Source, new FeedbackOptions(), _time, _sent.Add);
        _action = new AutomaticAction
        {
            State = ActionState.Requested,
            Action = "replace orders-brokers-1",
            Reason = "machine <node-1> was deleted",
            Since = _time.GetUtcNow(),
        };
    }

    [Fact]
    public void Request_and_each_outcome_are_notified_once()
    {
        Hold(_action with { State = ActionState.Waiting });
        Hold(_action);
        Hold(_action, Ended(ActionOutcome.Failed) with { Message = "timeout" });
        Hold(_action, Ended(ActionOutcome.Failed) with { Message = "another timeout" });
        Hold(_action, AutomaticActionResult.Of(_action, ActionOutcome.Completed));
        Hold(_action, Ended(ActionOutcome.Completed) with { ClientImpact = "100% available" });

        Assert.Equal(
            [
                $"Requested: {Text}",
                $"Failed: {Text}; client impact: not measured; timeout",
                $"Completed: {Text}; client impact: 100% available",
            ],
            _sent.Select(notification => Assert.Single(notification.Listed).Message)
        );
    }

    [Fact]
    public void Action_is_escaped_for_Slack_and_is_not_a_problem_in_JSON()
    {
        Hold(_action);

        var json = NotificationBodies.ToJson(Assert.Single(_sent), links: null);
        Assert.Empty(json["problems"]!.AsArray());
        Assert.Equal("SelfHealing", (string?)json["automatic"]![0]!["reason"]);
        Assert.Contains(
            "Automatic [SelfHealing] KafkaCluster/streaming/orders: Requested: replace orders-brokers-1, "
                + "because machine &lt;node-1&gt; was deleted",
            (string?)NotificationBodies.ToSlack(_sent[0], links: null)["text"],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Old_action_is_not_repeated_after_a_restart()
    {
        var old = _action with { Since = _action.Since.AddHours(-1) };

        Hold(old, AutomaticActionResult.Of(old, ActionOutcome.Completed) with { EndedAt = old.Since });

        Assert.Empty(_sent);
    }

    private AutomaticActionResult Ended(ActionOutcome outcome) =>
        AutomaticActionResult.Of(_action, outcome) with
        {
            EndedAt = _time.GetUtcNow(),
        };

    /// <summary>Assesses a cluster with this status for two minutes.</summary>
    private void Hold(AutomaticAction action, params AutomaticActionResult[] results)
    {
        var status = new AutomationStatus { Actions = [action], Results = results };
        var world = new World().Has(World.Cluster(), json =>
            json["status"]!["automation"] = JsonSerializer.SerializeToNode(status, ResourceJson.Options)
        );
        var planned = new PlannedRevision(world.Revision, new World().Plan());
        var progress = new ProgressAssessor(_time, new FeedbackOptions()).Assess(planned, world.Observed);
        for (var step = 0; step < 12; step++)
        {
            _tracker.Update(null, null, progress);
            _time.Advance(TimeSpan.FromSeconds(10));
        }
    }
}
