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

    [Fact]
    public void Deletion_of_a_source_waits_for_the_delayed_deletion_of_its_mirror()
    {
        var history = new WrittenHistory("mirror");
        var delayed = history.Edit("KafkaCluster", cluster => cluster["spec"]!["deletionDelay"] = "24h").Manifests;
        var source = delayed.Keys.First(key => key.Kind == "ExternalKafkaCluster");
        var mirror = delayed.Keys.First(key => key.Kind == "KafkaMirror");

        var steps = history.Commit(delayed.Without(source).Without(mirror)).Commit(delayed).Run();

        var problem = Assert.Single(steps[2].Problems, line => line.StartsWith($"{source}", StringComparison.Ordinal));
        Assert.StartsWith(
            $"{source} DelayedDeletionPending: the resource is deleted after {mirror}",
            problem,
            StringComparison.Ordinal
        );
        Assert.Empty(steps[3].Problems);
    }
}
