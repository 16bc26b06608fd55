namespace GitOpsKafka.Tests.Integration.Migration;

[Collection(CollectionName)]
[Trait("Category", "Soak")]
public sealed class ZooKeeperMigrationTests(MigrationServers servers, ITestOutputHelper output)
    : MigrationTests(servers, output)
{
    [SkippableFact]
    public Task Cluster_is_adopted_and_its_topics_are_created_in_a_kraft_cluster() =>
        RunOnPlatformAsync(async () =>
        {
            var skipReason = TestDependencies.Current.KafkaVersionSkipReason(ZooKeeperBrokers.Version);
            Skip.If(skipReason is not null, skipReason);
            await using var kafka = await ZooKeeperBrokers.StartAsync(1);
            using var old = new ClusterOwner(kafka.BootstrapServers);
            await old.CreateTopicAsync(Topic, Partitions, Retention);
            await old.ProduceAsync(Topic, 5);
            Guide.OldAddress = kafka.BootstrapServers;

            await Guide.RunAsync("From a ZooKeeper cluster");
            await ObserveAsync(old);
            await ManageAsync(old);

            await DescribeNewClusterAsync();
            await CreateNewClusterAsync(old);

            await File.WriteAllTextAsync(Guide.ClientProperties, "");
            await Guide.RunAsync("Rollback");
            Assert.Equal(5, await old.GetOffsetAsync("billing", Topic));
        });
}
