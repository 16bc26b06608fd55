using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Migrations.Clusters;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>The annotations of a cluster of 0.2.0 become records in its status.</summary>
public sealed class ClusterRecordTests
{
    [Fact]
    public void Stored_drain_keeps_its_leaving_broker()
    {
        var live = new Release("523cb95e")
            .ReadOperation("drain")
            .Single(stored => stored.Key.Type == ResourceKinds.Clusters);

        var record = ClusterRecordLoop.MergeScaling(live)!;

        Assert.Equal([0, 1, 2], record.Kept);
        Assert.Equal([0, 1, 2, 3], record.All);
    }

    [Theory]
    [InlineData("71dfeb77", ManagedQuotas.Pending)]
    [InlineData("523cb95e", "006517bb7a75a9bc")]
    public void Stored_quota_keeps_its_state(string release, string state)
    {
        var live = new Release(release)
            .ReadObjects()
            .Single(stored => stored.Annotation("gitopskafka.io/quotas") is not null);

        Assert.Equal(
            [new ManagedQuota { User = ClientQuota.Default, State = state }],
            ClusterRecordLoop.MergeQuotas(live)
        );
    }

    [Fact]
    public void Quotas_are_added_to_the_record_of_a_change_that_came_first()
    {
        var world = new World().Has(World.Cluster(), json =>
        {
            json["metadata"]!["annotations"]!["gitopskafka.io/quotas"] =
                """[{"clientId": "batch", "state": "old"}, {"clientId": "etl", "state": "old"}]""";
            json["status"]!["quotas"] = JsonNode.Parse("""[{"clientId": "etl", "state": "new"}]""");
        });

        var quotas = ClusterRecordLoop.MergeQuotas(world.GetLive(World.OrdersCluster));

        Assert.Equal(["batch old", "etl new"], quotas.Select(quota => $"{quota.ClientId} {quota.State}"));
    }

    [Theory]
    [InlineData("2-5", "0,1", "0,1,2,3,4")]
    [InlineData("kept=0,2;all=0,1,2,100", "0,2", "0,1,2,3,100")]
    [InlineData("damaged", "0,1,2", "0,1,2,3")]
    public void Scaling_is_merged_into_the_record_of_a_change_that_came_first(string former, string kept, string all)
    {
        var world = new World().Has(World.Cluster(), json =>
        {
            json["metadata"]!["annotations"]!["gitopskafka.io/scaling"] = former;
            json["status"]!["scaling"] = World.Scaling(kept: 3, all: 4);
        });

        var record = ClusterRecordLoop.MergeScaling(world.GetLive(World.OrdersCluster))!;

        Assert.Equal((kept, all), (string.Join(',', record.Kept), string.Join(',', record.All)));
    }

    [Fact]
    public void Change_keeps_the_joining_and_the_stopped_brokers_of_a_migration_that_came_first()
    {
        var migrated = new ScalingRecord { Kept = [0, 1], All = [0, 1, 2, 3, 100, 200] };
        var planned = new ScalingRecord { Kept = [0, 1, 200], All = [0, 1, 100, 200] };

        var record = planned.Merge(migrated);

        Assert.Equal([0, 1], record.Kept);
        Assert.Equal([0, 1, 2, 3, 100, 200], record.All);
    }
}
