using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class TenantLimitTests
{
    [Fact]
    public void Renamed_topic_counts_once_toward_the_limit()
    {
        var history = new WrittenHistory("tenant").Edit("KafkaCluster", cluster =>
            cluster["spec"]!["tenants"]![0]!["maxPartitions"] = 1
        );
        var old = history.Manifests.Keys.First(key => key.Kind == "KafkaTopic");
        var renamed = history.Manifests.Get(old);
        renamed["metadata"]!["name"] = "shop.baskets";
        renamed["spec"]!["topicName"] = old.Name;

        var steps = history.Commit(history.Manifests.Without(old).With(renamed)).Run();

        Assert.DoesNotContain(steps[2].Preview!.Plan.Changes, PlannedWork.IsBlocked);
    }
}
