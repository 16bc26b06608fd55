namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests which risks a plan reports as unchecked.</summary>
public sealed class UncheckedChangeTests
{
    [Fact]
    public void New_topic_is_unchecked_until_Kafka_is_observed()
    {
        var world = new World().Has(World.Cluster()).HasInGit(World.Topic(), World.Topic("orders.v2"));

        Assert.Contains("(orders.v1, orders.v2)", Assert.Single(UncheckedOf(world)));
        Assert.Empty(UncheckedOf(world.HasTopic("payments", 1)));
    }

    [Fact]
    public void Topic_of_a_new_cluster_cannot_exist() =>
        Assert.Empty(UncheckedOf(new World().HasInGit(World.Cluster(), World.Topic())));

    [Fact]
    public void Switch_to_Manage_is_unchecked_without_Kafka()
    {
        var topic = ExternalWorld.Topic("\"partitions\":6");
        var world = new World()
            .Has(ExternalWorld.Cluster(""" ,"mode":"Observe" """))
            .Has(topic)
            .HasInGit(ExternalWorld.Cluster(""" ,"mode":"Manage" """), topic);

        Assert.EndsWith("may revert the drift of 1 resource", Assert.Single(UncheckedOf(world)));
    }

    private static string[] UncheckedOf(World world) =>
        [
            .. UncheckedChanges.Of(
                Planner.Preview(world.Revision, world.Observed, PlanPolicy.Default),
                world.Revision,
                world.Observed
            ),
        ];
}
