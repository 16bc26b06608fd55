using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class RebalancePlanningTests
{
    private static readonly int[][] OnFirstTwoBrokers =
    [
        [0, 1],
        [1, 0],
        [0, 1],
        [1, 0],
    ];

    [Theory]
    [InlineData("drain=1", "move 4 replicas off broker 1 to broker 2")]
    [InlineData("drain=2", "move nothing off broker 2")]
    [InlineData("fill=2", "move 2 replicas onto broker 2 from brokers 0, 1")]
    [InlineData("all", "move 2 replicas between brokers")]
    public void Plan_applies_a_rebalance_annotation_in_a_separate_change(string request, string effect)
    {
        var change = Assert.Single(WithRequest(request).HasPlacement(3, OnFirstTwoBrokers).Plan().Changes);

        Assert.Equal((ChangeOperation.Update, null), (change.Operation, change.Blocked));
        Assert.Equal(effect, Assert.Single(change.Effects).Describe());
        Assert.Equal($"operation.rebalance: absent → \"{request}\"", Assert.Single(change.Deltas).ToString());
    }

    [Fact]
    public void Rebalance_names_the_requester_and_the_cluster_remains_managed_by_Git()
    {
        var cause = CauseData.Of(Assert.Single(WithRequest("all").Plan().Changes));

        Assert.Equal(("kubectl", false, "from kubectl"), (cause.Kind, cause.IsHandApplied, cause.Origin));
        Assert.Equal(["gitopskafka-cli"], cause.Managers.AsEnumerable());
    }

    [Theory]
    [InlineData("")]
    [InlineData("sideways")]
    public void Plan_moves_nothing_for_an_unknown_annotation_value(string request) =>
        Assert.True(WithRequest(request).Plan().IsEmpty);

    [Theory]
    [InlineData("drain=0", 1)]
    [InlineData("drain=2", 0)]
    public void Another_change_includes_the_rebalance_but_is_not_blocked_by_an_impossible_one(string request, int moves)
    {
        var world = WithRequest(request)
            .HasPlacement(
                3,
                request == "drain=2"
                    ?
                    [
                        [0, 1, 2],
                    ]
                    : OnFirstTwoBrokers
            )
            .HasInGit(World.Cluster(version: "4.3.1"));

        var change = Assert.Single(world.Plan().Changes);

        Assert.Null(change.Blocked);
        Assert.Equal(moves, change.Effects.OfType<ClusterEffect.MovePartitions>().Count());
    }

    [Fact]
    public void Finalization_includes_the_rebalance_because_the_soak_time_may_be_long()
    {
        var upgraded = World.Cluster(version: "4.3.1");
        var world = new World()
            .Has(upgraded, json => json["status"]!["metadataVersion"] = "4.2-IV1")
            .HasNodesOf(upgraded)
            .Annotate(upgraded.Manifest.Key.Type, "orders", MetadataKeys.Rebalance, "all")
            .HasRequestRecords();

        Assert.Collection(
            world.PlanOf(upgraded).Effects,
            effect => Assert.IsType<ClusterEffect.Finalize>(effect),
            effect => Assert.IsType<ClusterEffect.MovePartitions>(effect)
        );
    }

    [Fact]
    public void Same_moves_with_another_suffix_get_a_new_short_change_id()
    {
        var change = WithRequest("all").PlanOf(World.Cluster());
        var later = WithRequest("all:again");

        Assert.Equal(change.Id, WithRequest("all").PlanOf(World.Cluster()).Id);
        Assert.NotEqual(change.Id[..8], later.PlanOf(World.Cluster()).Id[..8]);
    }

    [Fact]
    public void Rebalance_continues_after_an_unrelated_edit_until_the_request_changes()
    {
        var id = WithRequest("all").PlanOf(World.Cluster()).Id;

        Assert.Equal(
            id,
            Planner.PlanOne(World.Cluster(), World.Commit, WithRequest("all", "2026-03-02T15:00:00Z").Observed, id)?.Id
        );
        Assert.Null(Planner.PlanOne(World.Cluster(), World.Commit, WithRequest("drain=1").Observed, id));
    }

    [Fact]
    public void Record_has_only_the_brokers_as_its_parameters() =>
        Assert.Equal(
            """{"rebalance":{"drain":[0,2],"fill":[]}}""",
            Assert
                .Single(WithRequest("drain=2,0").Observed.OfType(ResourceType.KafkaOperations).Values)
                .At("spec", "parameters")
                ?.GetRawText()
        );

    [Fact]
    public void Annotation_without_a_record_plans_nothing() =>
        Assert.True(WithRequest("all").RemoveWhere(key => key.Type == ResourceType.KafkaOperations).Plan().IsEmpty);

    [Fact]
    public void Impossible_drain_is_blocked_and_names_the_topic() =>
        Assert.Contains(
            "orders.v1: replication factor 3 exceeds the 2 brokers that remain",
            WithRequest("drain=2").HasTopic("orders.v1", 6).PlanOf(World.Cluster()).Blocked?.Explanation,
            StringComparison.Ordinal
        );

    /// <summary>Creates a world whose cluster matches Git and has a rebalance annotation with its record.</summary>
    private static World WithRequest(string request, string time = "2026-03-01T15:00:00Z") =>
        new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster(), json =>
            {
                json["metadata"]!["annotations"]![MetadataKeys.Rebalance] = request;
                json["metadata"]!["managedFields"] = JsonNode.Parse(
                    $$"""
                    [{"manager":"gitopskafka-cli","operation":"Apply","time":"{{time}}","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:gitopskafka.io/rebalance":{} } } } }]
                    """
                );
            })
            .HasNodesOf(World.Cluster())
            .HasRequestRecords();
}
