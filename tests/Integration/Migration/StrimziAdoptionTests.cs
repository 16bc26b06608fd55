namespace GitOpsKafka.Tests.Integration.Migration;

[Collection(CollectionName)]
[Trait("Category", "Soak")]
public sealed class StrimziAdoptionTests(MigrationServers servers, ITestOutputHelper output)
    : StrimziMigrationTests(servers, output)
{
    private const string Section = "Keep Strimzi's brokers";

    [SkippableFact]
    public Task Topics_and_users_are_adopted_without_a_change_for_clients() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            using var old = new ClusterOwner(kafka.Broker.BootstrapServers);
            await InstallAsync(kafka, old);

            await ConnectAsync(kafka, old);
            await Guide.RunScriptAsync("rm adopted/users/gitopskafka.yaml");
            await old.AllowAsync("gitopskafka", "topic", "*", "Create", "Alter", "AlterConfigs");
            await old.AllowAsync("gitopskafka", "cluster", null, "Alter", "AlterConfigs");
            await Guide.RunAsync(Section);
            await Guide.RunAsync(Section, index: 1);
            await ObserveAsync(old, "billing");
            await ManageAsync(old);

            Assert.Equal(
                """{"strimzi.io/managed":"false"}""",
                await KubectlAsync(
                    "get",
                    $"kafkatopics.kafka.strimzi.io/{Topic}",
                    "-o=jsonpath={.metadata.annotations}"
                )
            );
            Assert.Equal(
                """{"topicOperator":{}}""",
                await KubectlAsync("get", "kafkas.kafka.strimzi.io/legacy", "-o=jsonpath={.spec.entityOperator}")
            );
            Assert.Equal([$"Describe {Topic}", $"Read {Topic}"], await old.ListAclsAsync("billing"));
            await AssertLoginAsync(kafka, "billing");
        });
}
