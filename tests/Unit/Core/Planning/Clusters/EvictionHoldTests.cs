using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Tests.Unit.Core.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class EvictionHoldTests
{
    [Theory]
    [InlineData(3, 3, 3, false)]
    [InlineData(3, 2, 2, true)]
    [InlineData(3, 2, 1, false)]
    [InlineData(3, 2, null, true)]
    [InlineData(2, 1, 1, true)]
    [InlineData(1, 0, 1, false)]
    public void Evictions_are_held_while_an_under_replicated_partition_cannot_lose_another_replica(
        int replicas,
        int inSync,
        int? minInSync,
        bool isHeld
    ) => Assert.Equal<int?>(isHeld ? 0 : null, PlannedMaxUnavailable(World.Cluster(), replicas, inSync, minInSync));

    [Fact]
    public void Partitions_must_tolerate_as_many_evictions_as_the_budget_allows() =>
        Assert.Equal(
            0,
            PlannedMaxUnavailable(
                World.Cluster(config: """{"default.replication.factor": 3, "min.insync.replicas": 1}"""),
                replicas: 3,
                inSync: 2,
                minInSync: 1
            )
        );

    [Theory]
    [InlineData(3, 3, 3, false)]
    [InlineData(3, 3, 2, true)]
    [InlineData(3, 2, 2, true)]
    [InlineData(5, 5, 4, true)]
    [InlineData(1, 1, 1, false)]
    public void Controller_evictions_are_held_while_a_voter_is_missing_or_lagging(
        int controllers,
        int voters,
        int caughtUp,
        bool isHeld
    ) =>
        AssertBudgetUpdate(
            isHeld ? "orders-controllers 0" : null,
            $$""" "controllers": {"replicas": {{controllers}} }, "brokers": {"replicas": 3} """,
            voters,
            caughtUp
        );

    [Theory]
    [InlineData(3, null)]
    [InlineData(2, "orders-brokers 0")]
    public void Evictions_of_combined_nodes_are_also_held_for_a_lagging_voter(int caughtUp, string? expected) =>
        AssertBudgetUpdate(expected, """ "brokers": {"replicas": 3} """, voters: 3, caughtUp);

    [Fact]
    public void Budget_is_restored_once_and_only_when_enough_replicas_are_in_sync()
    {
        Assert.Null(PlannedMaxUnavailable(World.Cluster(), replicas: 3, inSync: 2, minInSync: 2, HoldEvictions));
        Assert.Equal(1, PlannedMaxUnavailable(World.Cluster(), replicas: 3, inSync: 3, minInSync: null, HoldEvictions));
        Assert.Null(PlannedMaxUnavailable(World.Cluster(), replicas: 3, inSync: 3, minInSync: null));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("3")]
    [InlineData("\"50%\"")]
    public void Manually_changed_budget_is_left_to_the_planner(string manualValue)
    {
        void Edit(JsonObject budget) => budget["spec"]!["maxUnavailable"] = JsonNode.Parse(manualValue);

        Assert.Null(PlannedMaxUnavailable(World.Cluster(), replicas: 3, inSync: 2, minInSync: 2, Edit));
        Assert.Equal(
            $"PodDisruptionBudget/streaming/orders-brokers: spec.maxUnavailable: {manualValue} → 1",
            Assert.Single(Assert.Single(InSync(World.Cluster(), Edit).Plan().Changes).Deltas).ToString()
        );
    }

    [Fact]
    public void Held_budget_is_not_drift_and_remains_held_when_other_fields_are_applied()
    {
        Assert.True(InSync(World.Cluster(), HoldEvictions).Plan().IsEmpty);

        var change = Assert.Single(
            InSync(World.Cluster(), budget =>
                {
                    HoldEvictions(budget);
                    budget["spec"]!["selector"] = new JsonObject();
                })
                .Plan()
                .Changes
        );
        Assert.Equal(
            0,
            Assert
                .IsType<Effect.ApplyObject>(Assert.Single(change.Effects))
                .Desired.At("spec", "maxUnavailable")!
                .Value.GetInt32()
        );
    }

    /// <summary>Asserts which PodDisruptionBudget is updated for the given state of the quorum.</summary>
    /// <param name="expected">
    /// The name of the updated budget and its new <c>maxUnavailable</c>, or null if no budget is updated.
    /// </param>
    /// <param name="nodes">The fields of the spec that define the nodes, as a JSON fragment.</param>
    private static void AssertBudgetUpdate(string? expected, string nodes, int voters, int caughtUp)
    {
        var cluster = World.ClusterOf($$""" "version": "4.2.1", {{nodes}} """);
        var quorum = new QuorumView(
            1000,
            [
                .. Enumerable
                    .Range(0, voters)
                    .Select(ordinal => new VoterView(1000 + ordinal, 0, ordinal < caughtUp ? TimeSpan.Zero : null)),
            ]
        );
        var health = new KafkaHealthView(
            [],
            new Observed<QuorumView>.Known(quorum),
            ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>>.Empty
        );

        var budgets = EvictionHold.PlanBudgetUpdates(
            (KafkaCluster)cluster.Value,
            InSync(cluster, null).Observed,
            health
        );

        Assert.Equal(
            expected,
            budgets
                .Select(budget => $"{budget.Desired.Key.Name} {budget.Desired.At("spec", "maxUnavailable")}")
                .SingleOrDefault()
        );
    }

    /// <summary>Returns the new <c>maxUnavailable</c> of the budget, or null if the budget is not updated.</summary>
    private static int? PlannedMaxUnavailable(
        DesiredResource cluster,
        int replicas,
        int inSync,
        int? minInSync,
        Action<JsonObject>? edit = null
    )
    {
        var partition = RollingRestartSamples.Partition(
            replicas: [.. Enumerable.Range(0, replicas)],
            inSync: [.. Enumerable.Range(0, inSync)],
            minInSync: minInSync
        );
        var health = new KafkaHealthView(
            [partition],
            null,
            ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>>.Empty
        );
        return EvictionHold
            .PlanBudgetUpdates((KafkaCluster)cluster.Value, InSync(cluster, edit).Observed, health)
            .SingleOrDefault()
            ?.Desired.At("spec", "maxUnavailable")
            ?.GetInt32();
    }

    private static World InSync(DesiredResource cluster, Action<JsonObject>? edit) =>
        new World()
            .HasInGit(cluster)
            .Has(cluster)
            .HasNodesOf(cluster, (key, json) =>
            {
                if (key.Type == ResourceType.PodDisruptionBudgets && key.Name == "orders-brokers")
                    edit?.Invoke(json);
            });

    private static void HoldEvictions(JsonObject budget)
    {
        budget["spec"]!["maxUnavailable"] = 0;
        budget["metadata"]!["managedFields"] = JsonNode.Parse(
            """
            [{"manager": "gitopskafka-evictions", "operation": "Apply", "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {"f:maxUnavailable": {} } } }]
            """
        );
    }
}
