using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class RelatedResourcesTests
{
    private static readonly DesiredResource[] Resources =
    [
        World.Cluster(),
        World.Topic("orders.v1"),
        World.Topic("orders.v2"),
    ];

    public static TheoryData<string> Implementations => ["desired", "live"];

    [Theory]
    [MemberData(nameof(Implementations))]
    public void Resources_of_a_kind_are_found_only_in_their_namespace(string implementation)
    {
        var related = CreateRelated(implementation);

        Assert.Equal(
            ["orders.v1", "orders.v2"],
            related.OfKind<KafkaTopic>("streaming").Select(topic => topic.TopicName).Order()
        );
        Assert.Empty(related.OfKind<KafkaTopic>("elsewhere"));
    }

    [Theory]
    [MemberData(nameof(Implementations))]
    public void Topic_lookup_treats_dots_and_underscores_as_equal(string implementation)
    {
        Assert.Equal(
            ["orders.v2"],
            CreateRelated(implementation)
                .TopicsCollidingWith(World.OrdersCluster, "orders_v2")
                .Select(topic => topic.TopicName)
        );
        Assert.Empty(
            CreateRelated(implementation)
                .TopicsCollidingWith(ResourceKey.Parse("KafkaCluster/streaming/payments"), "orders.v2")
        );
    }

    [Fact]
    public void Volume_expansion_support_is_read_from_the_storage_class()
    {
        var live = new LiveRelatedResources(
            new World()
                .HasStorageClass("local", allowsExpansion: false)
                .HasStorageClass("gp3", allowsExpansion: true)
                .Observed
        );

        Assert.False(live.AllowsVolumeExpansion("local"));
        Assert.True(live.AllowsVolumeExpansion("gp3"));
        Assert.Null(live.AllowsVolumeExpansion("gone"));
    }

    [Fact]
    public void Size_of_new_volumes_is_read_from_the_StatefulSet()
    {
        var cluster = World.ClusterOf(
            """
            "version":"4.2.1","brokers":{"replicas":1,"storage":{"volumes":[{"id":0,"size":"10Gi"},{"id":7,"size":"20Gi"}]}}
            """
        );
        var live = new LiveRelatedResources(new World().Has(cluster).HasNodesOf(cluster).Observed);

        Assert.Equal(Quantity.Parse("20Gi"), live.ClaimTemplateSize("streaming", "orders-brokers", "data-7"));
        Assert.Null(live.ClaimTemplateSize("streaming", "orders-brokers", "data-1"));
        Assert.Null(live.ClaimTemplateSize("streaming", "orders-controllers", "data-0"));
    }

    private static IRelatedResources CreateRelated(string implementation) =>
        implementation switch
        {
            "desired" => new RelatedResourceSet(Resources.Select(resource => resource.Value), isComplete: true),
            _ => new LiveRelatedResources(
                Resources.Aggregate(new World(), (world, resource) => world.HasUnmanaged(resource)).Observed
            ),
        };
}
