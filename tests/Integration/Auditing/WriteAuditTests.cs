using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>Takes a topic and a user through their lives, and looks up each write to Kafka in the audit log.</summary>
[Collection(AuditedCollection.Name)]
[Trait("Category", "Soak")]
public sealed class WriteAuditTests(AuditedServers servers, ITestOutputHelper output)
    : LiveTests(servers.Platform, output)
{
    private const string Read = "allow Read on topic \"orders\"";
    private const string Write = "allow Write on topic \"orders\"";

    [SkippableFact]
    public Task Every_write_to_an_external_cluster_has_an_event() =>
        RunOnPlatformAsync(async () =>
        {
            const SecuredListener Listener = SecuredListener.ScramSha512;
            await using var kafka = await SecuredKafka.StartAsync();
            var audit = new WriteAudit(kafka.Broker, Platform.AuditLog, Output, TimeProvider.System.GetUtcNow());
            await using var team = await CreateAsync(Platform, "adopters");
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Admin));
            var cluster = team.Cluster(kafka.Spec(Listener, Legacy), "allowDeletion: true");
            var life = new Life(team, audit, cluster, $"kind: ExternalKafkaCluster, name: {Legacy}");

            await CreateChangeAndDriftAsync(life, kafka.Broker);
            await DeleteAsync(life);

            await audit.AssertAsync();
        });

    [SkippableFact]
    public Task Every_write_to_a_managed_cluster_has_an_event() =>
        RunOnPlatformAsync(async () =>
        {
            const string Name = AuditedServers.ClusterName;
            var broker = servers.Brokers.Nodes[0];
            var audit = new WriteAudit(broker, Platform.AuditLog, Output);
            await using var team = await CreateAsync(Platform, Name);
            var cluster = team.Manifest(
                "KafkaCluster",
                Name,
                "version: 4.3.1, allowDataLoss: true, controllers: {replicas: 3, storage: {ephemeral: true}}, "
                    + "brokers: {replicas: 2, storage: {ephemeral: true}}, "
                    + "internalTls: true, authorization: {type: simple}, "
                    + "listeners: [{name: login, port: 9093, tls: false, authentication: {type: scram-sha-512}}], "
                    + "monitoring: {canary: {enabled: true}}"
            );
            var life = new Life(team, audit, cluster, $"name: {Name}");
            audit.Allow(await team.PushAsync(cluster), "broker ");
            audit.Expect(WriteAudit.Worker, $"topic {CanaryTopic.Name}: create");
            audit.Allow(WriteAudit.Worker, CanaryTopic.Name);
            await Platform.Events.WaitForAsync<PlatformEvent.WriteFinished>(
                write => write.Resource.Name == Name && write.Result == WriteResult.Applied,
                "the canary topic",
                TimeSpan.FromMinutes(2)
            );

            await CreateChangeAndDriftAsync(life, broker);
            var copied = await team.PushAsync(life.Changed.Replace("replicationFactor: 1", "replicationFactor: 2"));
            await WaitForAppliedAsync(team, "orders", 4);
            audit.Expect(copied, "partition orders-0: reassign", "partition orders-1: reassign");
            audit.Expect(copied, "topic orders: set min.insync.replicas=1");
            foreach (var part in new[] { ": reassign", ".replication.throttled.", "min.insync.replicas" })
                audit.Allow(copied, part);
            await DeleteAsync(life);

            await audit.AssertAsync();
        });

    private static async Task CreateChangeAndDriftAsync(Life life, KafkaBroker broker)
    {
        var (team, audit) = (life.Team, life.Audit);
        audit.Expect(
            await team.PushAsync(life.Created),
            "topic orders: create",
            "user anna: set password",
            $"user anna: add {Read}",
            "user anna: set producer_byte_rate=1000"
        );
        await WaitForBothAppliedAsync(team, 1);

        audit.Expect(
            await team.PushAsync(life.Changed),
            "topic orders: add partition 1",
            "topic orders: set retention.ms=7200000",
            $"user anna: add {Write}",
            $"user anna: remove {Read}",
            "user anna: set producer_byte_rate=2000"
        );
        await WaitForBothAppliedAsync(team, 2);

        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(30));
        await admin.AlterTopicConfigAsync(
            "orders",
            new Dictionary<string, string?> { ["retention.ms"] = "9" },
            default
        );
        await admin.SetQuotaAsync(new QuotaEntity { User = new("anna") }, QuotaLimits.None, default);
        audit.Expect(WriteAudit.NoEvent, "topic orders: set retention.ms=9", "user anna: remove producer_byte_rate");
        audit.Expect(
            WriteAudit.Drift,
            "topic orders: set retention.ms=7200000",
            "user anna: set producer_byte_rate=2000"
        );
        await WaitForBothAppliedAsync(team, 3);

        await new KafkaTools(broker).AclsAsync(
            "--remove --force --allow-principal User:anna --operation Write --topic orders".Split(' ')
        );
        audit.Expect(WriteAudit.NoEvent, $"user anna: remove {Write}");
        audit.Expect(WriteAudit.Drift, $"user anna: add {Write}");
        await WaitForAppliedAsync(team, "anna", 4);
    }

    private static async Task DeleteAsync(Life life)
    {
        life.Audit.Expect(
            await life.Team.PushAsync(life.Cluster),
            "topic orders: delete",
            "user anna: remove password",
            $"user anna: remove {Write}",
            "user anna: remove producer_byte_rate"
        );
        await life.Team.WaitForDeletionAsync("KafkaTopic/orders");
        await life.Team.WaitForDeletionAsync("KafkaUser/anna");
    }

    private static Task WaitForBothAppliedAsync(ExternalTeam team, int count) =>
        Task.WhenAll(WaitForAppliedAsync(team, "orders", count), WaitForAppliedAsync(team, "anna", count));

    private static Task WaitForAppliedAsync(ExternalTeam team, string name, int count) =>
        Eventually.TrueAsync(
            () =>
                Task.FromResult(
                    team.Events.OfType<PlatformEvent.ChangeApplied>().Count(applied => applied.Resource.Name == name)
                        >= count
                ),
            $"change {count} of {name} to be applied",
            TimeSpan.FromMinutes(3)
        );

    /// <param name="Cluster">The manifest of the cluster.</param>
    /// <param name="ClusterRef">The fields of the reference to it.</param>
    private sealed record Life(ExternalTeam Team, WriteAudit Audit, string Cluster, string ClusterRef)
    {
        public string Created => Manifests(partitions: 1, retentionMs: 3_600_000, "Read", quota: 1000);

        public string Changed => Manifests(partitions: 2, retentionMs: 7_200_000, "Write", quota: 2000);

        private string Manifests(int partitions, int retentionMs, string operation, int quota) =>
            Cluster
            + Team.Manifest(
                "KafkaTopic",
                "orders",
                $"clusterRef: {{{ClusterRef}}}, partitions: {partitions}, replicationFactor: 1, "
                    + $"config: {{retention.ms: {retentionMs}}}"
            )
            + Team.Manifest(
                "KafkaUser",
                "anna",
                $"clusterRef: {{{ClusterRef}}}, authentication: {{type: scram-sha-512}}, "
                    + $"quotas: {{producerByteRate: {quota}}}, {Acl("orders", operation)}"
            );
    }
}
