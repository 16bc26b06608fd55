using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class CompletedRebalanceTests
{
    [Fact]
    public void Worker_that_crashes_while_it_completes_a_rebalance_leaves_no_annotation() =>
        AssertSurvivesCrash(WrittenWorkloads.All().Single(workload => workload.Name == "drain"));

    [Fact]
    [Trait("Category", "Soak")]
    public void Annotation_is_removed_while_the_drained_broker_is_still_lost() =>
        AssertSurvivesCrash(
            ChainGenerator
                .ForEachMove()
                .Where(history => history.Name.Contains("lose-machine", StringComparison.Ordinal))
                .Select(history => Workload.Of(history, step: 2))
                .First(workload => workload.Step.Description.StartsWith("drain", StringComparison.Ordinal))
        );

    private static void AssertSurvivesCrash(Workload workload)
    {
        var sweep = new WorkloadSweep(workload);
        var completion = sweep.Writes.First(recorded => recorded.Write.Kind == "apply KafkaCluster").Write;

        var (failures, _) = sweep.Run(new Fault.CrashAfter(completion));

        Assert.Empty(failures);
    }
}
