using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class DisruptionBudgetTests
{
    [Theory]
    [InlineData(3, 3, 2, 1)]
    [InlineData(5, 4, 2, 2)]
    [InlineData(3, 2, 2, 1)]
    [InlineData(3, null, null, 1)]
    [InlineData(3, null, 2, 1)]
    [InlineData(3, 3, null, 1)]
    public void Broker_budget_allows_as_many_evictions_as_writes_tolerate(
        int brokers,
        int? replicationFactor,
        int? minInSync,
        int expected
    )
    {
        var cluster = Clusters.Orders();
        var config = new Dictionary<string, ConfigValue>();
        if (replicationFactor is not null)
            config["default.replication.factor"] = new ConfigValue($"{replicationFactor}");
        if (minInSync is not null)
            config["min.insync.replicas"] = new ConfigValue($"{minInSync}");

        Assert.Equal(
            expected,
            MaxUnavailable(
                cluster with
                {
                    Spec = cluster.Spec with
                    {
                        Brokers = cluster.Spec.Brokers with { Replicas = brokers },
                        Config = config,
                    },
                },
                "orders-brokers"
            )
        );
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 1)]
    [InlineData(4, 1)]
    [InlineData(5, 2)]
    public void Controller_budget_preserves_a_majority(int controllers, int expected)
    {
        var cluster = Clusters.Orders();

        Assert.Equal(
            expected,
            MaxUnavailable(
                cluster with
                {
                    Spec = cluster.Spec with
                    {
                        Controllers = cluster.Spec.Controllers! with { Replicas = controllers },
                    },
                },
                "orders-controllers"
            )
        );
    }

    [Fact]
    public void Budget_of_combined_nodes_is_the_stricter_of_the_two()
    {
        var cluster = Clusters.Orders();
        var config = new Dictionary<string, ConfigValue>
        {
            ["default.replication.factor"] = new("3"),
            ["min.insync.replicas"] = new("1"),
        };

        Assert.Equal(
            1,
            MaxUnavailable(
                cluster with
                {
                    Spec = cluster.Spec with { Controllers = null, Config = config },
                },
                "orders-brokers"
            )
        );
    }

    private static int MaxUnavailable(KafkaCluster cluster, string name) =>
        Clusters
            .Render(cluster)
            .Single(rendered => rendered.Key.Type == ResourceType.PodDisruptionBudgets && rendered.Key.Name == name)
            .At("spec", "maxUnavailable")!
            .Value.GetInt32();
}
