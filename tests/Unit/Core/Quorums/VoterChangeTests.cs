using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Quorums;

public sealed class VoterChangeTests
{
    private static readonly int[] ThreeVoters = [1000, 1001, 1002];
    private static readonly int[] FiveVoters = [1000, 1001, 1002, 1003, 1004];

    [Fact]
    public void Plan_adds_controllers_that_are_not_voters_to_the_quorum()
    {
        var change = Assert.Single(WithLiveCluster(5, ThreeVoters).Plan().Changes);

        Assert.Equal((ChangeOperation.Update, null), (change.Operation, change.Blocked));
        Assert.Equal("add to the quorum: controllers 1003, 1004", Assert.Single(change.Effects).Describe());
        Assert.NotEqual(change.Id, Assert.Single(WithLiveCluster(5, FiveVoters[..4]).Plan().Changes).Id);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Plan_does_not_change_voters_that_are_in_sync_or_unknown(bool isKnown) =>
        Assert.True(WithLiveCluster(5, isKnown ? FiveVoters : null).Plan().IsEmpty);

    [Fact]
    public void Adding_controllers_restarts_no_running_node()
    {
        var change = Assert.Single(WithLiveCluster(3, ThreeVoters).HasInGit(Cluster(5)).Plan().Changes);

        Assert.Null(change.Blocked);
        Assert.DoesNotContain(change.Effects, effect => effect is ClusterEffect.RestartNodes);
        Assert.Contains("scale controllers 3 → 5", change.Effects.Select(effect => effect.Describe()));
    }

    [Theory]
    [InlineData(3, "the addresses of the new controllers", "orders-controllers-1")]
    [InlineData(7, "any reason", "orders-brokers-0")]
    public void Size_of_the_quorum_decides_whether_a_requested_broker_restarts_first(
        int controllers,
        string reason,
        string first
    )
    {
        var world = WithLiveCluster(controllers, [.. Enumerable.Range(1000, controllers)])
            .MarkForRestart("orders-controllers-1", reason)
            .MarkForRestart("orders-brokers-0", reason);

        var restart = Assert.Single(Assert.Single(world.Plan().Changes).Effects.OfType<ClusterEffect.RestartNodes>());

        Assert.Equal(first, restart.Pods[0]);
    }

    [Theory]
    [InlineData(3, 5, 1, null)]
    [InlineData(5, 3, 1, null)]
    [InlineData(3, 5, 0, "StaticQuorum")]
    [InlineData(1, 3, 1, "VoterChange")]
    [InlineData(3, 1, 1, "VoterChange")]
    public void Ephemeral_quorum_must_be_dynamic_and_have_three_voters(
        int from,
        int to,
        int quorumVersion,
        string? code
    )
    {
        var world = WithLiveCluster(from, [.. Enumerable.Range(1000, from)], quorumVersion).HasInGit(Cluster(to));

        Assert.Equal(code, Assert.Single(world.Plan().Changes).Blocked?.Code);
    }

    [Theory]
    [InlineData(1, "VoterChange")]
    [InlineData(3, null)]
    public void Recreated_cluster_does_not_outvote_its_only_controller_volume(int previous, string? code)
    {
        var world = new World()
            .HasNodesOf(Cluster(previous, "Retain"))
            .RemoveWhere(key => key.Type != ResourceType.PersistentVolumeClaims)
            .HasInGit(Cluster(3, "Retain"));

        Assert.Equal(code, Assert.Single(world.Plan().Changes).Blocked?.Code);
    }

    [Theory]
    [InlineData("2026-01-01T00:00:01Z", null)]
    [InlineData("2026-02-01T00:00:00Z", "VoterChange")]
    public void Unbound_volumes_of_the_same_age_show_that_no_quorum_has_formed(string createdAt, string? code)
    {
        var world = new World()
            .HasNodesOf(Cluster(3, "Retain"))
            .RemoveWhere(key => key.Type != ResourceType.PersistentVolumeClaims)
            .Edit(
                key => key.Name.EndsWith("controllers-0", StringComparison.Ordinal),
                json => json["metadata"]!["creationTimestamp"] = "2026-01-01T00:00:00Z"
            )
            .Edit(
                key => !key.Name.EndsWith("controllers-0", StringComparison.Ordinal),
                json =>
                {
                    json["metadata"]!["creationTimestamp"] = createdAt;
                    json["status"] = new JsonObject { ["phase"] = "Pending" };
                }
            )
            .HasInGit(Cluster(3, "Retain"));

        Assert.Equal(code, Assert.Single(world.Plan().Changes).Blocked?.Code);
    }

    [Fact]
    public void Controller_scale_in_waits_until_Kafka_confirms_the_removal_of_the_voters()
    {
        Assert.True(IsScaleInDeferred(isRemovalConfirmed: false));
        Assert.False(IsScaleInDeferred(isRemovalConfirmed: true));
    }

    [Theory]
    [InlineData(
        "Delete",
        new[]
        {
            "delete PersistentVolumeClaim/streaming/data-0-orders-controllers-3",
            "delete PersistentVolumeClaim/streaming/data-0-orders-controllers-4",
        }
    )]
    [InlineData("Retain", new string[0])]
    public void PVCs_of_removed_controllers_follow_the_reclaim_policy(string policy, string[] effects)
    {
        var world = new World()
            .HasNodesOf(Cluster(5, policy))
            .HasInGit(Cluster(3, policy))
            .Has(Cluster(3, policy), WithQuorumStatus(ThreeVoters, 1))
            .RemoveWhere(key =>
                key.Type == ResourceType.Pods && key.Name is "orders-controllers-3" or "orders-controllers-4"
            );
        Assert.DoesNotContain(Assert.Single(world.Plan().Changes).Effects, effect => effect is Effect.DeleteObject);

        world.Edit(
            key => key.Type == ResourceType.StatefulSets && key.Name == "orders-controllers",
            json => json["spec"]!["replicas"] = 3
        );

        Assert.Equal(
            effects,
            world
                .Plan()
                .Changes.SelectMany(change => change.Effects)
                .OfType<Effect.DeleteObject>()
                .Select(effect => effect.Describe())
        );
    }

    private static bool IsScaleInDeferred(bool isRemovalConfirmed)
    {
        var world = WithLiveCluster(5, ThreeVoters)
            .HasInGit(Cluster(3))
            .Has(Cluster(3), WithQuorumStatus(ThreeVoters, 1));
        var scaleIn = Assert
            .Single(world.Plan().Changes)
            .Effects.Single(effect =>
                effect is Effect.ApplyObject { Desired.Key.Name: "orders-controllers" } apply
                && apply.Desired.Key.Type == ResourceType.StatefulSets
            );
        return VoterChange.MustDefer(scaleIn, (KafkaCluster)Cluster(3).Value, world.Observed, isRemovalConfirmed);
    }

    private static World WithLiveCluster(int controllers, int[]? voters, int quorumVersion = 1) =>
        new World()
            .HasInGit(Cluster(controllers))
            .Has(Cluster(controllers), WithQuorumStatus(voters, quorumVersion))
            .HasNodesOf(Cluster(controllers));

    private static Action<JsonObject> WithQuorumStatus(int[]? voters, int quorumVersion) =>
        json =>
        {
            json["status"]!["quorumVersion"] = quorumVersion;
            json["status"]!["voters"] = voters is null
                ? null
                : new JsonArray([.. voters.Select(voter => (JsonNode)voter)]);
        };

    private static DesiredResource Cluster(int controllers, string? policy = null) =>
        World.Desired(
            $$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster","metadata":{"name":"orders","namespace":"streaming"},
             "spec":{"version":"4.2.1","controllers":{"replicas":{{controllers}}{{(
                policy is null
                    ? ""
                    : $$""","storage":{"volumes":[{"id":0,"size":"1Gi"}],"reclaimPolicy":"{{policy}}"}"""
            )}} },"brokers":{"replicas":3} } }
            """
        );
}
