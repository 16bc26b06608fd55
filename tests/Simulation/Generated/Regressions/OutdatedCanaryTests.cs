using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class OutdatedCanaryTests
{
    [Fact]
    public void Worker_whose_cache_has_a_disabled_canary_does_not_delete_its_topic()
    {
        var history = new WrittenHistory("single-node")
            .Edit("KafkaCluster", cluster => EnableCanary(cluster, true))
            .Edit("KafkaCluster", cluster => EnableCanary(cluster, false))
            .Edit("KafkaCluster", cluster => EnableCanary(cluster, true));
        var sweep = new WorkloadSweep(Workload.Of(history.Build(), 2));

        var (failures, _) = sweep.Run(new Fault.CachesGoBack(sweep.Writes[0].Write, ControlledProcess.Worker));

        Assert.Empty(failures);
    }

    private static void EnableCanary(JsonNode cluster, bool isEnabled) =>
        cluster["spec"]!["monitoring"] = new JsonObject { ["canary"] = new JsonObject { ["enabled"] = isEnabled } };
}
