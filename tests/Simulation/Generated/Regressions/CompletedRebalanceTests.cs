using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class CompletedRebalanceTests
{
    [Fact]
    public void Worker_that_crashes_while_it_completes_a_rebalance_leaves_no_annotation()
    {
        var sweep = new WorkloadSweep(WrittenWorkloads.All().Single(workload => workload.Name == "drain"));
        var completion = sweep.Writes.First(recorded => recorded.Write.Kind == "apply KafkaCluster").Write;

        var (failures, _) = sweep.Run(new Fault.CrashAfter(completion));

        Assert.Empty(failures);
    }
}
