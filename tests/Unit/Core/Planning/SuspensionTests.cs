using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class SuspensionTests
{
    private static readonly DesiredResource Source = World.Manifest(
        "GitSource",
        "platform",
        """ "url":"https://git.example.com/platform.git" """,
        "gitopskafka"
    );

    private static World Platform =>
        new World().HasInGit(World.Cluster()).Has(World.Cluster()).HasNodesOf(World.Cluster());

    [Fact]
    public void Annotation_is_not_drift() =>
        Assert.True(
            Platform.HasInGit(World.Topic()).Has(World.Topic(), Suspend).HasTopic("orders.v1", 6).Plan().IsEmpty
        );

    [Theory]
    [InlineData("true", "Paused")]
    [InlineData("yes", "Paused")]
    [InlineData("false", null)]
    public void Annotation_blocks_a_commit_of_its_resource_only(string value, string? expected)
    {
        var world = Platform
            .HasInGit(World.Topic(partitions: 12), World.Topic("payments.v1"))
            .Has(World.Topic())
            .Annotate(ResourceKinds.Topics, "orders.v1", MetadataKeys.Suspend, value);

        Assert.Equal(
            [("orders.v1", expected), ("payments.v1", null)],
            world.Plan().Changes.Select(change => (change.Key.Name, change.Blocked?.Code))
        );
    }

    [Fact]
    public void Revert_of_an_unapplied_manifest_requests_nothing_for_a_suspended_resource()
    {
        Assert.NotNull(Confirm(Platform.Has(World.Topic())));
        Assert.Null(Confirm(Platform.Has(World.Topic(), Suspend)));

        static Change? Confirm(World world) =>
            Planner.PlanConfirmation(World.Topic(), World.Commit, world.Observed, PlanPolicy.Default);
    }

    [Fact]
    public void Drift_of_a_suspended_resource_is_not_reverted()
    {
        var world = Platform
            .HasInGit(World.Topic())
            .Has(World.Topic(), Suspend)
            .Edit(key => key.Name == "orders.v1", json => json["spec"]!["partitions"] = 3);

        var change = Assert.Single(world.Plan().Changes);

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.EndsWith(
            "gitopskafka resume kafkatopic/orders.v1 -n streaming",
            change.Blocked?.Explanation,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("resource")]
    [InlineData("source")]
    [InlineData("reconciler")]
    public void Block_names_the_values_and_the_risk_of_the_change_that_resuming_applies(string suspended)
    {
        var topic = World.Topic(config: """{"retention.ms": 86400000}""");
        var world = Platform
            .HasInGit(Source, topic)
            .Has(Source, suspended == "source" ? Suspend : null)
            .Has(topic, suspended == "resource" ? Suspend : null)
            .HasTopic("orders.v1", 6, ("retention.ms", "259200000"));

        var plan = world.Plan(PlanPolicy.Default with { IsPaused = suspended == "reconciler" });

        Assert.Matches(
            @"^the change edits \S*retention.ms\S* \(259200000 → 86400000\), and risks data loss from .*3d → 1d",
            Assert.Single(plan.Changes, change => change.Key == topic.Key).Blocked?.Explanation
        );
    }

    [Fact]
    public void Drift_that_is_only_reported_names_the_risk_of_reverting_it()
    {
        var topic = World.Topic(config: """{"retention.ms": 86400000}""");
        var world = Platform.HasInGit(topic).Has(topic).HasTopic("orders.v1", 6, ("retention.ms", "259200000"));

        var change = Assert.Single(world.Plan(PlanPolicy.Default with { RestoreDrift = false }).Changes);

        Assert.Matches("applying the manifest risks data loss from .*3d → 1d", change.Blocked?.Explanation);
    }

    [Fact]
    public void Block_omits_text_values_because_they_may_be_secrets()
    {
        var world = Platform
            .HasInGit(World.Topic(config: """{"compression.type": "zstd"}"""))
            .Has(World.Topic(config: """{"compression.type": "lz4"}"""), Suspend);

        var explanation = Assert.Single(world.Plan().Changes).Blocked?.Explanation;

        Assert.Contains("compression.type", explanation, StringComparison.Ordinal);
        Assert.DoesNotMatch("zstd|lz4", explanation);
    }

    [Fact]
    public void Suspended_resource_and_its_parent_are_not_pruned()
    {
        var world = Platform
            .RemoveFromGit(World.OrdersCluster)
            .HasInGit(Source)
            .Has(Source)
            .Has(World.Topic(), Suspend);

        Assert.Equal(
            [("KafkaTopic", "Paused"), ("KafkaCluster", "InUse")],
            world.Plan().Changes.Select(change => (change.Key.Kind, change.Blocked?.Code))
        );
    }

    [Theory]
    [InlineData(MetadataKeys.FieldManager, null)]
    [InlineData(MetadataKeys.CliManager, "Paused")]
    public void Commit_can_remove_only_an_annotation_that_came_from_Git(string manager, string? expected)
    {
        var world = Platform.HasInGit(World.Topic(partitions: 12)).Has(World.Topic(), Suspend);
        var owner = JsonNode.Parse(
            $$"""
            [{"manager":"{{manager}}","operation":"Apply","fieldsType":"FieldsV1",
              "fieldsV1":{"f:metadata":{"f:annotations":{"f:{{MetadataKeys.Suspend}}":{} } } } }]
            """
        );

        world.Edit(key => key.Name == "orders.v1", json => json["metadata"]!["managedFields"] = owner);

        Assert.Equal(expected, Assert.Single(world.Plan().Changes).Blocked?.Code);
    }

    [Fact]
    public void Suspended_source_blocks_its_resources_but_not_those_outside_Git()
    {
        var world = Platform
            .HasInGit(Source, World.Topic())
            .Has(Source, Suspend)
            .HasUnmanaged(World.Topic("payments.v1", partitions: 3));

        Assert.Equal(
            [("orders.v1", "Paused"), ("payments.v1", null)],
            world.Plan().Changes.Select(change => (change.Key.Name, change.Blocked?.Code))
        );
    }

    private static void Suspend(JsonObject json) => json["metadata"]!["annotations"]![MetadataKeys.Suspend] = "true";
}
