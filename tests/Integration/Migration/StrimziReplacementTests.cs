namespace GitOpsKafka.Tests.Integration.Migration;

[Collection(CollectionName)]
[Trait("Category", "Soak")]
public sealed class StrimziReplacementTests(MigrationServers servers, ITestOutputHelper output)
    : StrimziMigrationTests(servers, output)
{
    private const string PasswordReference = """
            password:
              secretKeyRef:
                name: billing
                key: password

        """;

    [SkippableFact]
    public Task New_cluster_has_the_topics_and_accepts_the_old_passwords() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            using var old = new ClusterOwner(kafka.Broker.BootstrapServers);
            await InstallAsync(kafka, old);

            await Guide.RunAsync("Replace Strimzi's cluster", exitCode: 1);
            await CommitAsync("Create the new cluster");
            await AssertTopicIsInNewClusterAsync();
            await WaitForReadyAsync("KafkaUser", "billing");
            await AssertLoginAsync(NewCluster, "billing");

            await ConnectAsync(kafka, old);
            await Guide.RunScriptAsync("rm -r adopted/topics adopted/users");
            await CommitAsync("Declare the source of the mirror");
            await WaitForReadyAsync("ExternalKafkaCluster", "legacy");

            await EditAsync("kafka/users/billing.yaml", PasswordReference, "");
            await CommitAsync("Stop reading Strimzi's Secret");
            await Eventually.TrueAsync(
                async () =>
                    await GetLiveAsync(KeyOf("KafkaUser", "billing")) is var user
                    && user.At("spec", "authentication", "password") is null
                    && IsReady(user),
                "the user to be applied without the reference"
            );
            await KubectlAsync("delete", "secret/billing", "kafkausers.kafka.strimzi.io/billing");
            await AssertLoginAsync(NewCluster, "billing");
            await AssertLoginAsync(kafka, "billing");
        });
}
