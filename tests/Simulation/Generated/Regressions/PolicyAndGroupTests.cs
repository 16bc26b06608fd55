using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>Checks with all oracles the changes of policies and groups that no field history contains.</summary>
public sealed class PolicyAndGroupTests
{
    [Fact]
    public void Topic_under_a_storage_budget_takes_and_frees_the_lock()
    {
        var steps = new WrittenHistory("single-node")
            .Edit("KafkaTopic", topic => topic["spec"]!["config"] = JsonNode.Parse("""{"retention.bytes": 1000000}"""))
            .Edit("KafkaCluster", cluster =>
                cluster["spec"]!["policies"] = JsonNode.Parse(
                    """[{"name": "budget", "topics": {"storageBudget": "10Gi"}}]"""
                )
            )
            .Edit("KafkaTopic", topic => topic["spec"]!["config"]!["retention.bytes"] = 2_000_000)
            .Edit("KafkaTopic", topic => topic["spec"]!["config"]!["retention.bytes"] = 1_000_000)
            .Run();

        Assert.Equal(2, steps[3].Writes.Count(write => WorkerRecords.IsBudgetLock(write.Target)));
    }

    [Fact]
    public void Policy_that_an_existing_topic_violates_rejects_only_the_next_violation()
    {
        var steps = new WrittenHistory("single-node")
            .Edit("KafkaCluster", cluster =>
                cluster["spec"]!["policies"] = JsonNode.Parse(
                    """[{"name": "small", "topics": {"partitions": {"max": 1}}}]"""
                )
            )
            .Edit("KafkaTopic", topic => topic["spec"]!["config"] = JsonNode.Parse("""{"segment.ms": 3600000}"""))
            .Edit("KafkaTopic", topic => topic["spec"]!["partitions"] = 3)
            .Run();

        Assert.Equal([false, false, false, true], steps.Select(step => step.IsRejected));
    }

    [Fact]
    public void Removed_group_loses_its_configuration_and_keeps_its_offsets()
    {
        var history = new WrittenHistory("group");
        var key = history.Manifests.Keys.Single(key => key.Kind == "KafkaGroup");

        var steps = history.Commit(history.Manifests.Without(key)).Run();

        var group = steps[^1].After.Objects["kafka/streaming.orders/group/reader.orders.v1"];
        Assert.Equal("offsets", Assert.Single(group.EnumerateObject()).Name);
    }
}
