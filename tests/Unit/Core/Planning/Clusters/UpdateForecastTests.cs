using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class UpdateForecastTests
{
    private const string Restart =
        "restart orders-controllers-0, orders-controllers-1, orders-controllers-2, orders-brokers-0, "
        + "orders-brokers-1, orders-brokers-2 because of spec.config[log.retention.hours] 24 → 72";

    private static readonly DesiredResource Cluster = World.Cluster(
        config: """{"log.retention.hours":24,"num.io.threads":8}"""
    );

    private static readonly DesiredResource WithStaticChange = World.Cluster(
        config: """{"log.retention.hours":72,"num.io.threads":8}"""
    );

    private static readonly DesiredResource WithDynamicChange = World.Cluster(
        config: """{"log.retention.hours":24,"num.io.threads":16}"""
    );

    [Fact]
    public void Forecast_lists_restarts_with_the_setting_that_causes_them()
    {
        Assert.Equal([Restart], Forecast(Unmanaged(Cluster), WithStaticChange));
        Assert.Empty(Forecast(Unmanaged(Cluster), WithDynamicChange));
        Assert.Empty(Forecast(Unmanaged(Cluster), Cluster));
    }

    [Fact]
    public void Forecast_lists_data_moves_before_the_broker_removal() =>
        Assert.Equal(
            [
                "scale brokers 5 → 4",
                "move any replicas on broker 4 to the other brokers",
                "remove broker 4 once it is drained",
            ],
            Forecast(Unmanaged(World.Cluster(5)), World.Cluster(4))
        );

    /// <summary>The webhook watches no other generated objects.</summary>
    [Fact]
    public void Forecast_needs_only_StatefulSets_and_pods()
    {
        var world = Unmanaged(Cluster);
        var old = world.GetLive(World.OrdersCluster);
        var observed = world.Observed;
        var unwatchedTypes = ClusterRenderer.ObservedTypes.Where(type =>
            type != ResourceType.StatefulSets && type != ResourceType.Pods
        );

        Assert.Equal(
            [Restart],
            DescribeEffects(
                old,
                world.ReplaceSpec(WithStaticChange).GetLive(World.OrdersCluster),
                observed with
                {
                    Objects = observed.Objects.RemoveRange(unwatchedTypes),
                }
            )
        );
    }

    [Fact]
    public void Forecast_omits_restarts_that_are_already_pending()
    {
        var world = Unmanaged(Cluster)
            .Edit(key => key.Type == ResourceType.StatefulSets, json => json["status"]!["updateRevision"] = "two");

        Assert.Empty(Forecast(world, WithDynamicChange));
    }

    [Fact]
    public void Edit_of_a_cluster_managed_by_Git_restarts_nothing() =>
        Assert.Empty(Forecast(new World().Has(Cluster).HasNodesOf(Cluster), WithStaticChange));

    [Theory]
    [InlineData("gitopskafka", 0)]
    [InlineData("kubectl", 2)]
    public void Scaling_is_forecast_if_Git_does_not_set_the_number_of_brokers(string owner, int effectCount)
    {
        var world = new World()
            .Has(World.Cluster(), json => json["metadata"]!["managedFields"] = new JsonArray(
                    new JsonObject
                    {
                        ["manager"] = owner,
                        ["operation"] = "Apply",
                        ["fieldsType"] = "FieldsV1",
                        ["fieldsV1"] = JsonNode.Parse("""{"f:spec":{"f:brokers":{"f:replicas":{}}}}"""),
                    }
                ))
            .HasNodesOf(World.Cluster());

        Assert.Equal(effectCount, Forecast(world, World.Cluster(5)).Length);
    }

    private static World Unmanaged(DesiredResource cluster) =>
        new World().HasUnmanaged(cluster).MarkAdopted(World.OrdersCluster).HasNodesOf(cluster);

    private static string[] Forecast(World world, DesiredResource updated)
    {
        var old = world.GetLive(World.OrdersCluster);
        return DescribeEffects(old, world.ReplaceSpec(updated).GetLive(World.OrdersCluster), world.Observed);
    }

    private static string[] DescribeEffects(KubeObject old, KubeObject updated, ObservedState observed) =>
        [.. UpdateForecast.Of(old, updated, observed).Select(effect => effect.Describe())];
}
