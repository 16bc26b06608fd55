using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Falsifies one observation of a correct history at a time, to show that an oracle reports it.</summary>
public sealed class OracleTests
{
    private const string Topic = "kafka/kafka.test/topic/legacy.orders";
    private const string Principal = "kafka/kafka.test/principal/legacy-app";
    private const string Resource = "kubernetes/KafkaTopic/streaming/orders";
    private const string Operation = "kubernetes/KafkaOperation/streaming/forged";

    private static readonly Lazy<ImmutableArray<StepRecord>> Steps = new(Record);

    private static StepRecord Installation => Steps.Value[0];

    /// <summary>The commit that lowers the retention of the topic from forever to an hour.</summary>
    private static StepRecord Edit => Steps.Value[1];

    private static StepRecord Revert => Steps.Value[2];

    [Fact]
    public void Correct_history_satisfies_all_oracles() => Assert.Empty(Steps.Value.SelectMany(HistoryRunner.Check));

    [Fact]
    public void Wrong_exit_code_of_reconcile_is_reported()
    {
        var stale = Alter(Edit, Topic, json => json["config"]!["retention.ms"] = "-1").After;

        Assert.Empty(ReconcileOracle.Check(Edit with { Reconcile = new(0, "", Edit.After) }));
        AssertReports("the servers differ", ReconcileOracle.Check(Edit with { Reconcile = new(0, "", stale) }));
        AssertReports("the servers match", ReconcileOracle.Check(Edit with { Reconcile = new(1, "", null) }));
    }

    [Fact]
    public void Edit_without_an_effect_is_reported()
    {
        // The resource has another approval too.
        var unchanged = Edit.Before.Objects.Where(entry => entry.Key is Topic or Resource);
        var ignored = Edit with { After = new(Edit.After.Objects.SetItems(unchanged)) };

        AssertReports("spec.config has no visible effect", EditOracle.Check(ignored));
    }

    [Fact]
    public void Live_spec_that_differs_from_the_manifest_is_reported() =>
        AssertReports(
            "the live spec of a KafkaTopic differs",
            EditOracle.Check(Alter(Edit, Resource, json => json["spec"]!["config"]!["retention.ms"] = "-1"))
        );

    [Fact]
    public void Write_after_a_rejected_commit_is_reported()
    {
        var commit = Edit.Events.OfType<PlatformEvent.RevisionObserved>().Single().Commit;

        var rejected = Edit with { Events = [new PlatformEvent.RevisionRejected(commit, [])] };

        AssertReports("a rejected commit caused a write", EditOracle.Check(rejected));
    }

    [Fact]
    public void Planned_effect_that_does_not_happen_is_reported() =>
        AssertReports(
            "AlterTopicConfig of a KafkaTopic did not happen",
            PlanOracle.Check(Alter(Edit, Topic, json => json["config"]!["retention.ms"] = "-1"))
        );

    [Fact]
    public void Unplanned_value_in_a_planned_request_is_reported() =>
        AssertReports(
            "a changed value of a topic was not planned",
            PlanOracle.Check(Alter(Edit, Topic, json => json["config"]!["segment.ms"] = "1"))
        );

    [Fact]
    public void Write_that_the_plan_showed_as_blocked_is_reported()
    {
        var plan = Edit.Preview!.Plan;
        var blocked = plan.Changes.Select(change => change with { Blocked = new BlockReason("DriftReportOnly", "") });

        var step = Edit with { Preview = Edit.Preview with { Plan = plan with { Changes = [.. blocked] } } };

        AssertReports("alter-topic was shown as blocked", PlanOracle.Check(step));
    }

    [Fact]
    public void Lower_retention_after_a_safe_plan_is_reported() =>
        AssertReports(
            "the retention was lowered without the risk DataLoss",
            RiskOracle.Check(Edit with { Preview = Edit.Preview! with { Risk = "safe" } })
        );

    [Fact]
    public void Lost_permission_after_a_safe_plan_is_reported() =>
        AssertReports(
            "a permission was removed",
            RiskOracle.Check(Alter(Revert, Principal, json => json["acls"]!.AsArray().RemoveAt(0)))
        );

    [Theory]
    [InlineData(Topic, "delete", "delete-topic", "a declared topic was deleted")]
    [InlineData(Principal, "update", "remove-acls", "a declared principal briefly lost access")]
    public void Deletion_that_was_undone_is_reported(string target, string verb, string request, string cause) =>
        AssertReports(cause, RiskOracle.Check(WithWrite(Revert, target, verb, request)));

    [Fact]
    public void Revert_that_leaves_a_value_behind_is_reported() =>
        AssertReports(
            "revert: topic config.retention.ms differs",
            ConvergenceOracle.CheckRevert(Alter(Revert, Topic, json => json["config"]!["retention.ms"] = "3600000"))
        );

    [Fact]
    public void Difference_from_a_fresh_installation_is_reported()
    {
        var step = Alter(Revert, Resource, json => json["metadata"]!["annotations"]!["left-over"] = "true");

        AssertReports("annotations.left-over differs", ConvergenceOracle.CheckFreshInstallation(step, Installation));
    }

    [Fact]
    public void Write_that_no_event_describes_is_reported() =>
        AssertReports(
            "add-partitions has no event",
            AuditOracle.Check(WithWrite(Edit, Topic, "update", "add-partitions"))
        );

    [Fact]
    public void Change_that_names_another_commit_is_reported()
    {
        var request = Edit.Events.OfType<PlatformEvent.ChangeRequested>().Single();
        var unrelated = request with { Resource = ResourceKey.Parse("KafkaUser/streaming/legacy-app") };

        AssertReports("names the wrong commit", AuditOracle.Check(Edit with { Events = Edit.Events.Add(unrelated) }));
    }

    [Theory]
    [InlineData(null, "Waiting", "an operation was not planned")]
    [InlineData("Running", "Succeeded", "a result has no event")]
    [InlineData("Canceled", "Running", "a result was changed")]
    [InlineData("Running", null, "a record was deleted")]
    public void False_record_is_reported(string? before, string? after, string cause)
    {
        var step = WithRecord(Edit, after) with { Previous = WithRecord(Installation, before) };

        var written = WithWrite(step, Operation, after is null ? "delete" : "update", "apply");

        AssertReports(cause, RecordOracle.Check(written));
    }

    [Theory]
    [InlineData("Withdrawn", "status", "attempt", "a result was changed")]
    [InlineData("Waiting", "spec", "hash", "a spec was changed")]
    public void Edit_in_the_same_record_is_reported(string before, string part, string field, string cause)
    {
        var edited = Alter(WithRecord(Edit, "Waiting"), Operation, json => json[part]![field] = 2);
        var step = edited with { Previous = WithRecord(Installation, before) };

        AssertReports(cause, RecordOracle.Check(WithWrite(step, Operation, "update", "apply")));
    }

    [Fact]
    public void Status_that_contradicts_the_server_is_reported() =>
        AssertReports(
            "a ready KafkaTopic is wrong about partitions",
            RestOracle.Check(Alter(Edit, Resource, json => json["status"]!["partitions"] = 7))
        );

    [Fact]
    public void Missing_resource_without_a_finding_is_reported() =>
        AssertReports(
            "a missing KafkaTopic is not reported",
            RestOracle.Check(Edit with { After = new(Edit.After.Objects.Remove(Resource)) })
        );

    [Fact]
    public void Change_that_stays_in_progress_is_reported()
    {
        var conditions = """
            [{"type": "Ready", "status": "False", "reason": "Progressing"}, {"type": "Reconciling", "status": "True"}]
            """;

        var step = Alter(Edit, Resource, json => json["status"]!["conditions"] = JsonNode.Parse(conditions));

        AssertReports("stays in Progressing", RestOracle.Check(step));
    }

    [Fact]
    public void Plan_or_write_at_rest_is_reported()
    {
        AssertReports("the plan has a change", RestOracle.Check(Edit with { PlanAtRest = Edit.Preview! }));
        AssertReports("alter-topic is written at rest", RestOracle.Check(Edit with { WritesAtRest = Edit.Writes }));
    }

    [Theory]
    [InlineData("allow All on every topic", "allow Read on topic \"orders\" from 10.0.0.1", true)]
    [InlineData("allow Read on topic \"or\"*", "allow Describe on topic \"orders\"", true)]
    [InlineData("allow Read on topic \"orders\"", "allow Read on topic \"orders\"*", false)]
    [InlineData("allow Read on topic \"orders\" from 10.0.0.1", "allow Read on topic \"orders\"", false)]
    [InlineData("allow Read on every group", "allow Read on topic \"orders\"", false)]
    public void Wider_acl_replaces_a_narrower_one(string wider, string narrower, bool covers) =>
        Assert.Equal(covers, AclText.Covers(wider, narrower));

    private static void AssertReports(string cause, IEnumerable<Failure> failures) =>
        Assert.Contains(failures, failure => failure.Cause.Contains(cause, StringComparison.Ordinal));

    private static StepRecord Alter(StepRecord step, string name, Action<JsonNode> change)
    {
        var json = JsonSerializer.SerializeToNode(step.After.Objects[name])!;
        change(json);
        return step with { After = new(step.After.Objects.SetItem(name, JsonSerializer.SerializeToElement(json))) };
    }

    private static StepRecord WithRecord(StepRecord step, string? phase)
    {
        if (phase is null)
            return step;
        var spec = new { cause = "commit", resource = "KafkaUser/streaming/legacy-app" };
        var record = JsonSerializer.SerializeToElement(new { spec, status = new { phase, attempt = 1 } });
        return step with { After = new(step.After.Objects.SetItem(Operation, record)) };
    }

    private static StepRecord WithWrite(StepRecord step, string target, string verb, string request) =>
        step with
        {
            Writes = step.Writes.Add(new PlatformWrite(TimeSpan.Zero, target, verb, request, HadEffect: true)),
        };

    private static ImmutableArray<StepRecord> Record()
    {
        var edit = new FieldEdit(ResourceKey.Parse("KafkaTopic/streaming/orders"), "spec.config", "-1", "3600000");
        var history = new GeneratedHistory(
            "retention",
            "{apiVersion: v1, kind: Namespace, metadata: {name: streaming}}",
            [Commit("Install", "-1"), Commit("Lower", "3600000") with { Edits = [edit] }, Commit("Revert", "-1")]
        );
        return SimulatedPlatform.Run(1, platform => HistoryRunner.RecordAsync(history, platform));
    }

    private static HistoryStep Commit(string description, string retention) =>
        new(
            description,
            ImmutableSortedDictionary<string, string>.Empty.Add(
                "platform.yaml",
                $$"""
                apiVersion: gitopskafka.io/v1alpha1
                kind: ExternalKafkaCluster
                metadata: {name: legacy, namespace: streaming}
                spec:
                  connection: {bootstrapServers: "kafka.test:9092"}
                  mode: Manage
                ---
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaTopic
                metadata:
                  name: orders
                  namespace: streaming
                  annotations: {gitopskafka.io/approve: retention.ms={{retention}} until 2099-01-01}
                spec:
                  clusterRef: {kind: ExternalKafkaCluster, name: legacy}
                  topicName: legacy.orders
                  config: {retention.ms: "{{retention}}"}
                ---
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaUser
                metadata: {name: legacy-app, namespace: streaming}
                spec:
                  clusterRef: {kind: ExternalKafkaCluster, name: legacy}
                  principal: "User:legacy-app"
                  acls:
                    - {resource: {type: topic, name: legacy.orders}, operations: [Read]}
                    - {resource: {type: group, name: legacy-app}, operations: [Read]}
                """
            )
        );
}
