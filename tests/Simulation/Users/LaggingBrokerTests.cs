using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Users;

public sealed class LaggingBrokerTests
{
    [Fact]
    public void Deletion_revokes_the_access_that_a_lagging_broker_does_not_report()
    {
        var baseline = Baselines.Get("secured");
        var withUser = new HistoryStep("add the user", baseline.Manifests.ToFiles());
        var withoutUser = new HistoryStep(
            "remove the user",
            baseline.Manifests.Without(baseline.SubjectOf(KafkaUser.KindName)!).ToFiles()
        );
        var sweep = new WorkloadSweep(
            new Workload("revert", Prerequisites.For([withUser]), [withoutUser], withUser, withoutUser)
        );
        var firstWrite = sweep.Writes.First(recorded => recorded.Write.Channel == WriteChannel.Kafka).Write;

        var (failures, _) = sweep.Run(new Fault.KafkaLagsAtNextCommit(firstWrite));

        Assert.Empty(failures);
    }
}
