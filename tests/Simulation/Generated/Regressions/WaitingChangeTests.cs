using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>A change that waits for a long time must report what it has done, and what it lacks.</summary>
public sealed class WaitingChangeTests
{
    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    [Fact]
    public void Change_that_waits_for_a_window_reports_the_pause_instead_of_its_last_move()
    {
        var steps = new WrittenHistory("three-brokers").Edit("KafkaCluster", ScaleAndReconfigure).Run();

        Assert.Contains("the change is paused", Assert.Single(steps[1].Problems), StringComparison.Ordinal);
    }

    [Fact]
    public void Drain_of_a_lost_broker_names_the_partition_that_it_cannot_copy()
    {
        var history = new WrittenHistory("three-brokers").Edit("KafkaTopic", topic =>
            topic["spec"]!["replicationFactor"] = 1
        );

        var steps = history
            .Cause(new Incident.MachineLost(Cluster.Namespace, "orders-brokers-1"))
            .Cause(new Incident.ResourceAnnotated(Cluster, "gitopskafka.io/rebalance", "drain=1"))
            .Commit(history.Manifests)
            .Run();

        Assert.Contains("a running replica of orders.v1-", string.Concat(steps[^1].Problems), StringComparison.Ordinal);
    }

    /// <summary>With three replicas, no other broker can take those of the drained one.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void Request_for_a_drain_is_removed_or_reported(int replicas)
    {
        var history = new WrittenHistory("three-brokers").Edit("KafkaTopic", topic =>
            topic["spec"]!["replicationFactor"] = replicas
        );

        var last = history
            .Cause(new Incident.ResourceAnnotated(Cluster, "gitopskafka.io/rebalance", "drain=1"))
            .Commit(history.Manifests)
            .Run()[^1];

        var request = last
            .After.Get(ObjectName.Of(Cluster))
            .Field("metadata", "annotations", "gitopskafka.io/rebalance");
        Assert.True(!request.Exists() || last.IsReported(Cluster));
    }

    private static void ScaleAndReconfigure(JsonNode cluster)
    {
        var spec = cluster["spec"]!;
        spec["brokers"]!["replicas"] = 4;
        spec["config"] = new JsonObject { ["log.retention.ms"] = 2592000000, ["num.partitions"] = 3 };
        spec["rolling"] = JsonNode.Parse("""{"windows": [{"from": "22:00", "to": "23:00"}]}""");
    }
}
