using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class OutageRevertTests
{
    [Fact]
    public void User_that_is_removed_with_its_unreachable_cluster_keeps_its_access_after_a_revert()
    {
        var history = new WrittenHistory("external-manage").Edit("ExternalKafkaCluster", cluster =>
            cluster["spec"]!["allowDeletion"] = true
        );
        var installed = history.Manifests;

        var steps = history
            .Cause(new Incident.ServerAvailability(ExternalHosts.Kafka, IsAvailable: false))
            .Commit(Baselines.Get("source").Manifests)
            .Commit(installed)
            .Cause(new Incident.ServerAvailability(ExternalHosts.Kafka, IsAvailable: true))
            .Commit(installed)
            .Run();

        Assert.DoesNotContain(steps.SelectMany(step => step.Writes), write =>
            write.Detail.StartsWith("remove-acls", StringComparison.Ordinal)
        );
    }
}
