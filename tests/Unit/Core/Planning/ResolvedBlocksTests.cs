namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Compares the blocks that the status reports with the current plan.</summary>
public sealed class ResolvedBlocksTests
{
    [Theory]
    [InlineData(null)]
    [InlineData("VoterChange")]
    [InlineData("PartitionsCannotDecrease")]
    public void Block_is_unreported_until_the_status_has_the_same_reason_and_message(string? reportedReason)
    {
        var world = new World()
            .HasInGit(World.Topic(partitions: 3))
            .Has(World.Topic(), json => ReportBlock(json, reportedReason))
            .HasTopic("orders.v1", 6);
        var plan = world.Plan();
        var unreported = Assert.Single(plan.Changes);

        Assert.True(unreported.IsBlockUnreported);
        Assert.Empty(plan.ResolvedBlocks);

        world.Edit(
            key => key.Name == "orders.v1",
            json => ReportBlock(json, unreported.Blocked!.Code, unreported.Blocked.Explanation)
        );

        Assert.False(Assert.Single(world.Plan().Changes).IsBlockUnreported);
    }

    [Fact]
    public void Block_of_a_resource_that_does_not_exist_needs_no_status_update() =>
        Assert.False(
            Assert
                .Single(new World().HasInGit(World.Topic()).Plan(new PlanPolicy { IsPaused = true }).Changes)
                .IsBlockUnreported
        );

    [Fact]
    public void Block_is_resolved_once_the_change_is_reverted()
    {
        var plan = new World()
            .HasInGit(World.Topic())
            .Has(World.Topic(), json => ReportBlock(json, "PartitionsCannotDecrease"))
            .HasTopic("orders.v1", 6)
            .Plan();

        Assert.True(plan.IsEmpty);
        Assert.Equal(
            new ReportedBlock(
                World.OrdersTopic,
                new BlockReason("PartitionsCannotDecrease", "undo it"),
                DateTimeOffset.UnixEpoch
            ),
            Assert.Single(plan.ResolvedBlocks)
        );
    }

    [Fact]
    public void Status_that_has_lost_its_conditions_is_written_again() =>
        Assert.Single(
            new World()
                .HasInGit(World.Topic())
                .Has(World.Topic(), json => json["status"]!.AsObject().Remove("conditions"))
                .HasTopic("orders.v1", 6)
                .Plan()
                .Changes
        );

    [Fact]
    public void Block_is_resolved_once_the_change_is_allowed() =>
        Assert.Single(
            new World()
                .HasInGit(World.Topic(partitions: 9))
                .Has(World.Topic(), json => ReportBlock(json, "PartitionsCannotDecrease"))
                .HasTopic("orders.v1", 6)
                .Plan()
                .ResolvedBlocks
        );

    [Fact]
    public void Plan_does_not_resolve_the_block_of_a_resource_of_another_source() =>
        Assert.Empty(
            new World()
                .Has(World.Topic(), json =>
                {
                    ReportBlock(json, "DeletionProtected");
                    json["metadata"]!["labels"]![MetadataKeys.Source] = "another";
                })
                .Plan()
                .ResolvedBlocks
        );

    /// <summary>The topic was applied with kubectl, and the source that contains it is suspended.</summary>
    [Fact]
    public void Plan_does_not_resolve_the_block_of_a_resource_that_another_source_will_adopt()
    {
        var world = new World()
            .HasUnmanaged(World.Topic(), json => ReportBlock(json, "Paused"))
            .HasTopic("orders.v1", 6);
        var other = new World().HasInGit(World.Topic()).Revision with
        {
            Commit = World.Commit with { Source = ResourceKey.Of("GitSource", "streaming", "orders") },
        };

        Assert.Empty(
            Planner
                .Plan(
                    world.Revision,
                    world.Observed with
                    {
                        Others = new OtherSources([other], []),
                    },
                    PlanPolicy.Default
                )
                .ResolvedBlocks
        );
    }

    [Theory]
    [InlineData("DriftReportOnly")]
    [InlineData("PartitionsCannotDecrease")]
    public void Block_that_depends_on_Kafka_is_not_resolved_while_Kafka_is_unavailable(string reason)
    {
        var world = new World().HasInGit(World.Topic()).Has(World.Topic(), json => ReportBlock(json, reason));
        Assert.Empty(world.Plan().ResolvedBlocks);

        Assert.Single(world.HasTopic("orders.v1", 6).Plan().ResolvedBlocks);
    }

    [Theory]
    [InlineData("4.1-IV1", true)]
    [InlineData("4.2-IV1", false)]
    public void Unapproved_finalization_remains_blocked_while_nodes_restart(string metadataVersion, bool isStillBlocked)
    {
        var cluster = World.Cluster().Manifest.ToNode();
        cluster["spec"]!["upgrade"] = new JsonObject { ["finalize"] = "Manual" };
        var desired = World.Desired(cluster.ToJsonString());

        var plan = new World()
            .HasInGit(desired)
            .HasNodesOf(desired)
            .RemoveWhere(key => key.Name == "orders-brokers-1")
            .Has(desired, json =>
            {
                ReportBlock(json, "FinalizeNotApproved");
                json["status"]!["metadataVersion"] = metadataVersion;
            })
            .Plan();

        Assert.Equal(isStillBlocked, plan.ResolvedBlocks.IsEmpty);
    }

    private static void ReportBlock(JsonObject json, string? reason, string message = "undo it")
    {
        if (reason is null)
            return;
        var block = JsonNode.Parse(
            $$"""{"type":"Blocked","status":"True","reason":"{{reason}}","message":"{{message}}","lastTransitionTime":"1970-01-01T00:00:00Z"}"""
        );
        var conditions = (json["status"]!["conditions"] ??= new JsonArray()).AsArray();
        conditions.RemoveAll(condition => (string?)condition!["type"] == "Blocked");
        conditions.Add(block);
    }
}
