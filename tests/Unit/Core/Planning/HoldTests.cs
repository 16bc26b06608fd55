using GitOpsKafka.Core.Planning.Incremental;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class HoldTests
{
    private const string Waiting = "waiting for KafkaRestore/streaming/undo to complete";

    private const string OrdersOnly = """ "topics":{"include":["orders.*"]} """;

    private static readonly DesiredResource Undo = Restore(OrdersOnly);

    private readonly World _world = new World()
        .HasInGit(World.Cluster())
        .Has(World.Cluster())
        .HasNodesOf(World.Cluster())
        .HasNoTopics();

    [Fact]
    public void Topic_is_held_by_a_restore_that_is_only_in_the_same_commit()
    {
        _world.HasInGit(Undo, World.Topic(), World.Topic("payments"));

        var held = ChangeOf(World.Topic())!;

        Assert.Equal(new Hold(Undo.Key, Waiting), held.Hold);
        Assert.Equal(
            ["create KafkaTopic/streaming/orders.v1", "wait for KafkaRestore/streaming/undo to complete"],
            held.Effects.Select(effect => effect.Describe())
        );
        Assert.Null(ChangeOf(World.Topic("payments"))!.Hold);
    }

    [Fact]
    public void Topic_is_held_by_a_restore_in_another_source()
    {
        var other = new World().HasInGit(Undo).Revision with
        {
            Commit = World.Commit with { Source = ResourceKey.Of("GitSource", "streaming", "incidents") },
        };
        _world.HasInGit(World.Topic());

        var observed = _world.Observed with { Others = new OtherSources([other], []) };
        var plan = Planner.Plan(_world.Revision, observed, PlanPolicy.Default);

        Assert.NotNull(plan.Changes.Single(change => change.Key == World.OrdersTopic).Hold);
    }

    [Fact]
    public void Ready_topic_is_held_by_a_live_restore_whose_overlay_is_not_drift()
    {
        _world.HasInGit(World.Topic()).Has(World.Topic()).HasTopic("orders.v1", 6).HasUnmanaged(Undo);
        Assert.NotNull(ChangeOf(World.Topic())!.Hold);

        _world.HasTopic("orders.v1", 12, ("retention.ms", "-1"));
        var change = ChangeOf(World.Topic())!;

        Assert.IsType<Cause.FromCommit>(change.Cause);
        Assert.IsType<Effect.WaitFor>(Assert.Single(change.Effects));
        Assert.Null(change.Blocked);
    }

    [Fact]
    public void Held_change_keeps_its_id_until_the_status_reports_the_hold()
    {
        _world.HasInGit(Undo, World.Topic());
        var requested = ChangeOf(World.Topic())!;

        _world.Has(Undo).Has(World.Topic(), json => json.Remove("status"));
        Assert.Equal(requested.Id, ChangeOf(World.Topic())!.Id);

        _world.Has(World.Topic(), Reports(Waiting));
        Assert.Null(ChangeOf(World.Topic()));
        var preview = Planner.Preview(_world.Revision, _world.Observed, PlanPolicy.Default);
        var outstanding = preview.Outstanding.Single(work => work.Key == World.OrdersTopic);
        Assert.Equal((OutstandingState.Retrying, Waiting), (outstanding.State, outstanding.Message));
    }

    [Fact]
    public void Completed_restore_releases_the_topic_without_drift_whether_or_not_Kafka_is_observed()
    {
        _world
            .HasInGit(Undo, World.Topic())
            .Has(Undo, InPhase("Completed"))
            .Has(World.Topic(), Reports(Waiting))
            .HasTopic("orders.v1", 6, ("retention.ms", "1000"));

        var change = ChangeOf(World.Topic())!;
        var blind = Planner.Plan(_world.Revision, new ObservedState(_world.Observed.Objects), PlanPolicy.Default);

        Assert.Equal((null, ChangeOperation.Update, false), (change.Hold, change.Operation, change.IsInProgress));
        Assert.IsType<Cause.FromCommit>(change.Cause);
        Assert.Equal("set on topic orders.v1: retention.ms=<default>", Assert.Single(change.Effects).Describe());
        Assert.Equal(change.Id, blind.Changes.Single(other => other.Key == World.OrdersTopic).Id);
    }

    [Fact]
    public void Failed_restore_holds_until_its_resource_is_gone()
    {
        _world.HasInGit(World.Topic()).Has(Undo, InPhase("Failed")).Has(World.Topic(), Reports(Waiting));
        Assert.Contains("because it has failed", ChangeOf(World.Topic())!.Hold!.Message, StringComparison.Ordinal);

        _world.RemoveWhere(key => key == Undo.Manifest.Key);

        Assert.StartsWith(
            "create topic orders.v1",
            Assert.Single(ChangeOf(World.Topic())!.Effects).Describe(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Edit_of_a_completed_restore_holds_the_topics_that_it_selects()
    {
        _world.Has(Undo, InPhase("Completed"));
        _world.HasInGit(Restore(""" "topics":{"include":["payments"]} """), World.Topic(), World.Topic("payments"));

        Assert.Contains("to be renamed", ChangeOf(World.Topic("payments"))!.Hold!.Message, StringComparison.Ordinal);
        Assert.Null(ChangeOf(World.Topic())!.Hold);
    }

    [Fact]
    public void Restore_that_only_repeats_an_earlier_result_holds_new_topics_but_not_existing_ones()
    {
        _world.HasInGit(Undo, World.Topic(), World.Topic("orders.v2"));
        _world.Has(World.Topic(), json => json["status"]!["partitions"] = 6).HasTopic("orders.v1", 6);
        _world.Has(Undo, json =>
        {
            var ready = Condition("Ready", "True", "restored nothing");
            ready["reason"] = "RestoreAlreadyCompleted";
            json["status"]!["phase"] = "Completed";
            json["status"]!["conditions"] = new JsonArray(ready);
        });

        Assert.Null(ChangeOf(World.Topic()));
        Assert.Contains("it ran earlier", ChangeOf(World.Topic("orders.v2"))!.Hold!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("restored.orders.v1", true)]
    [InlineData("orders.v1", false)]
    [InlineData("restored.payments", false)]
    public void Renaming_restore_holds_only_the_new_names(string topic, bool isHeld)
    {
        _world.HasInGit(Restore(OrdersOnly + """, "rename":[{"from":"*","to":"restored.*"}]"""), World.Topic(topic));

        Assert.Equal(isHeld, ChangeOf(World.Topic(topic))!.Hold is not null);
    }

    [Fact]
    public void Restore_into_another_cluster_holds_nothing()
    {
        _world.HasInGit(Restore(OrdersOnly, cluster: "archive"), World.Topic(), World.Registry());

        Assert.All(_world.Plan().Changes, change => Assert.Null(change.Hold));
    }

    [Fact]
    public void Missing_cluster_keeps_its_reason_in_the_status()
    {
        _world.HasInGit(Undo, World.Topic()).Has(World.Topic()).RemoveWhere(key => key == World.Cluster().Manifest.Key);

        Assert.Null(ChangeOf(World.Topic()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void New_registry_and_its_dependents_wait_if_schemas_are_restored(bool schemas)
    {
        var connect = World.Connect(""" "schemaRegistryRef":{"name":"shop"} """);
        DesiredResource[] dependents = [World.Registry(), World.Subject(), connect, Sink("payments")];
        _world.HasInGit(Restore($"{OrdersOnly}, \"schemas\":{(schemas ? "true" : "false")}")).HasInGit(dependents);

        Assert.All(dependents, desired => Assert.Equal(schemas, ChangeOf(desired)!.Hold is not null));
    }

    [Fact]
    public void Running_registry_is_not_held_but_one_without_pods_is()
    {
        var scaled = World.Registry(""" "replicas":3 """);
        var stopped = World.Registry(""" "replicas":0 """);
        _world.HasInGit(Undo, scaled).Has(World.Registry()).HasServersOf(World.Registry());
        Assert.Null(ChangeOf(scaled)!.Hold);

        _world.Has(stopped).HasServersOf(stopped);

        Assert.NotNull(ChangeOf(scaled)!.Hold);
    }

    [Theory]
    [InlineData("shop-offsets", true)]
    [InlineData("orders.v1", false)]
    public void New_Connect_waits_only_for_its_internal_topics(string restored, bool isHeld)
    {
        _world.HasInGit(Restore($$""" "topics":{"include":["{{restored}}"]} """), World.Connect());

        Assert.Equal(isHeld, ChangeOf(World.Connect())!.Hold is not null);
    }

    [Theory]
    [InlineData("""{"topics":"payments, orders.v1"}""", "running", true)]
    [InlineData("""{"topics":"payments","errors.deadletterqueue.topic.name":"orders.dead"}""", "running", true)]
    [InlineData("""{"topics.regex":"pay.*"}""", "running", true)]
    [InlineData("""{"topics":"payments"}""", "running", false)]
    [InlineData("""{"topics":"orders.v1"}""", "stopped", false)]
    public void Connector_on_running_workers_waits_if_it_would_use_a_restored_topic(
        string config,
        string state,
        bool isHeld
    )
    {
        var connector = World.Connector(config, $"\"state\":\"{state}\"");
        _world.HasInGit(Undo, World.Connect(), connector).Has(World.Connect()).HasWorkersOf(World.Connect());

        Assert.Equal(isHeld, ChangeOf(connector)!.Hold is not null);
    }

    [Fact]
    public void Connector_that_needs_no_change_is_left_alone()
    {
        _world.HasInGit(Undo, World.Connect(), Sink("orders.v1"));
        _world.Has(World.Connect()).HasWorkersOf(World.Connect()).Has(Sink("orders.v1"));

        Assert.Null(ChangeOf(Sink("orders.v1")));
    }

    [Fact]
    public void Incremental_plans_follow_the_restore_while_the_topic_is_unchanged()
    {
        var planner = new IncrementalPlanner();
        _world.HasInGit(World.Topic()).Has(World.Topic()).HasTopic("orders.v1", 6);
        Assert.Null(PlanIncrementally());

        _world.HasInGit(Undo);
        Assert.NotNull(PlanIncrementally()!.Hold);

        _world.Has(Undo).Has(World.Topic(), Reports(Waiting));
        Assert.Null(PlanIncrementally());

        _world.Has(Undo, InPhase("Completed"));
        Assert.Equal(ChangeOf(World.Topic())!.Id, PlanIncrementally()!.Id);

        Change? PlanIncrementally() =>
            planner
                .Plan(_world.Revision, _world.Observed, PlanPolicy.Default)
                .Changes.SingleOrDefault(change => change.Key == World.OrdersTopic);
    }

    /// <summary>Returns the KafkaRestore <c>undo</c>.</summary>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    internal static DesiredResource Restore(string spec, string cluster = "orders") =>
        World.Manifest(
            "KafkaRestore",
            "undo",
            $$""" "clusterRef":{"name":"{{cluster}}"},"backupRef":{"name":"orders"}, {{spec}} """
        );

    private static DesiredResource Sink(string topic) => World.Connector($$"""{"topics":"{{topic}}"}""");

    private static Action<JsonObject> InPhase(string phase) => json => json["status"]!["phase"] = phase;

    private static Action<JsonObject> Reports(string message) =>
        json =>
            json["status"]!["conditions"] = new JsonArray(
                Condition("Ready", "False", message),
                Condition("Reconciling", "True", message)
            );

    private static JsonObject Condition(string type, string status, string message) =>
        new()
        {
            ["type"] = type,
            ["status"] = status,
            ["reason"] = Hold.WaitingForRestore,
            ["message"] = message,
            ["lastTransitionTime"] = "2027-03-01T12:00:00Z",
        };

    private Change? ChangeOf(DesiredResource desired) =>
        Planner
            .Plan(_world.Revision, _world.Observed, PlanPolicy.Default, includeInProgress: true)
            .Changes.SingleOrDefault(change => change.Key == desired.Key);
}
