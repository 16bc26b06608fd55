using GitOpsKafka.Tests.Integration.Auditing;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Reorganizes the resources of a cluster that allows deletion. Kafka's metadata log is the oracle.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class ExternalHandoverTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.ScramSha512;
    private const string AllowDeletion = "allowDeletion: true";
    private const string Orders = "KafkaTopic/orders";
    private const string ReadAcl = "allow Read on topic \"orders\"";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Move_rename_and_duplicate_write_nothing_to_Kafka_and_the_last_removal_deletes() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            var audit = new WriteAudit(kafka.Broker, Platform.AuditLog, Output, TimeProvider.System.GetUtcNow());
            await using var before = await CreateAsync(Platform, "before");
            await using var after = await CreateAsync(Platform, "after");
            foreach (var team in new[] { before, after })
                await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Admin));
            var created = await before.PushAsync(Manifests(before, kafka, user: "export"));
            audit.Expect(created, "topic orders: create", $"user CN=export: add {ReadAcl}");
            await before.WaitForReadyAsync(LegacyCluster, Orders, "KafkaUser/export");

            await Platform.PushAsync(
                Files(("before/kafka.yaml", null), ("after/kafka.yaml", Manifests(after, kafka, user: "export"))),
                "Move to another namespace"
            );
            await before.WaitForDeletionAsync(LegacyCluster);
            await after.WaitForReadyAsync(LegacyCluster, Orders, "KafkaUser/export");

            var renamed = Manifests(after, kafka, user: "exporter");
            await after.PushAsync(renamed + await DuplicateAsync(after, kafka));
            await after.WaitForDeletionAsync("KafkaUser/export");
            await after.WaitForReadyAsync("KafkaUser/exporter");
            await Platform.Events.WaitForAsync<PlatformEvent.ChangeBlocked>(
                blocked => blocked is { Resource.Name: "orders-again", Reason.Code: "DeclaredTwice" },
                "the duplicate to be blocked"
            );
            await after.PushAsync(renamed);
            await after.WaitForDeletionAsync("ExternalKafkaCluster/alias");

            audit.Expect(await after.PruneAsync(), "topic orders: delete", $"user CN=export: remove {ReadAcl}");
            await after.WaitForDeletionAsync(LegacyCluster);
            await audit.AssertAsync();
        });

    private static string Manifests(ExternalTeam team, SecuredKafka kafka, string user) =>
        team.Cluster(kafka.Spec(Listener, Legacy), AllowDeletion)
        + team.Topic("orders")
        + team.User(user, $"principal: 'User:CN=export', {Acl("orders", "Read")}");

    /// <summary>Declares the topic again through another listener, so that only the cluster ID reveals it.</summary>
    private static async Task<string> DuplicateAsync(ExternalTeam team, SecuredKafka kafka)
    {
        await team.SetSecretAsync(kafka.SecretData(SecuredListener.Mtls, SecuredKafka.Admin), "alias");
        return team.Cluster(kafka.Spec(SecuredListener.Mtls, "alias"), AllowDeletion, "alias")
            + team.Topic("orders-again", "topicName: orders, config: {retention.ms: 3600000}", "name: alias");
    }
}
