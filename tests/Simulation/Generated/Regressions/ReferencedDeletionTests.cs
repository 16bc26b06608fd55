namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class ReferencedDeletionTests
{
    [Fact]
    public void Deletion_of_a_cluster_that_a_mirror_copies_is_reported_as_blocked()
    {
        var history = new WrittenHistory("mirror");
        var source = history.Manifests.Keys.First(key => key.Kind == "ExternalKafkaCluster");

        var steps = history.Commit(history.Manifests.Without(source)).Run();

        Assert.StartsWith($"{source} InUse", Assert.Single(steps[1].Problems), StringComparison.Ordinal);
    }
}
