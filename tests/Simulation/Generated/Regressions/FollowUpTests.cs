using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>Tests that the plan and the audit log have the writes that are no effect of a change.</summary>
public sealed class FollowUpTests
{
    private const string Secret = "Secret/streaming/checkout";

    /// <summary>A commit that gives the cluster another listener, whose address the Secret of its user gets.</summary>
    private static readonly Lazy<StepRecord> NewListener = new(() =>
        new WrittenHistory("secured")
            .Edit("KafkaCluster", cluster =>
                cluster["spec"]!["listeners"]!
                    .AsArray()
                    .Add(
                        JsonNode.Parse(
                            """{"name": "more", "port": 9099, "tls": true, "authentication": {"type": "scram-sha-512"}}"""
                        )
                    )
            )
            .Run()[1]
    );

    [Fact]
    [Trait("Category", "Soak")]
    public void Write_of_a_Secret_needs_a_follow_up_that_names_it()
    {
        var step = NewListener.Value;
        var others = step.Preview!.FollowUps.RemoveAll(next => next.Objects.Any(key => $"{key}" == Secret));

        var failures = PlanOracle.Check(step with { Preview = step.Preview with { FollowUps = others } });

        Assert.Contains(Secret, Assert.Single(failures.DistinctBy(failure => failure.Cause)).Detail);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Write_of_a_loop_needs_an_event_that_names_its_object()
    {
        var step = NewListener.Value;
        var others = step.Events.RemoveAll(found =>
            found is PlatformEvent.WriteStarted write
            && write.Description.StartsWith($"write {Secret} ", StringComparison.Ordinal)
        );

        var failures = AuditOracle.Check(step with { Events = others });

        Assert.Contains(Secret, Assert.Single(failures.DistinctBy(failure => failure.Cause)).Detail);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Plan_may_not_call_a_ready_server_unknown()
    {
        var step = new WrittenHistory("secured")
            .Edit("KafkaTopic", topic => topic["spec"]!["config"] = new JsonObject { ["max.message.bytes"] = 2000000 })
            .Run()[1];
        var change = Assert.Single(step.Preview!.Plan.Changes);
        var vague = step.Preview with
        {
            Plan = step.Preview.Plan with { Changes = [change with { Effects = [change.Effects[0]] }] },
            FollowUps = [new FollowUp(change.Key, FollowUpAction.Reconcile, "apply it")],
        };

        Assert.Contains(PlanOracle.Check(step with { Preview = vague }), failure =>
            failure.Cause.Contains("alter-topic")
        );
    }

    [Fact]
    public void Plan_says_that_a_returning_manifest_cancels_its_deletion()
    {
        var history = new WrittenHistory("mirror");
        var delayed = history.Edit("KafkaCluster", cluster => cluster["spec"]!["deletionDelay"] = "24h").Manifests;
        var mirror = delayed.Keys.First(key => key.Kind == "KafkaMirror");

        var steps = history.Commit(delayed.Without(mirror)).Commit(delayed).Run();

        var followUp = Assert.Single(steps[3].Preview!.FollowUps);
        Assert.Equal((mirror, "cancel its delayed deletion"), (followUp.Resource, followUp.Summary));
    }
}
