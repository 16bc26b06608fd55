using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Tests.Support.Generated.Model;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using QuotaEntity = GitOpsKafka.Core.Contracts.QuotaEntity;
using QuotaLimits = GitOpsKafka.Core.Contracts.QuotaLimits;
using QuotaName = GitOpsKafka.Core.Contracts.QuotaName;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Generated.Kafka;

/// <summary>
/// Starts the brokers of an external cluster, and gives them the content with which a history begins.
/// </summary>
internal static class ExternalKafka
{
    private const string LegacyUser = "legacy-app";

    public static async Task<RealKafka> StartAsync(string host, int nodes)
    {
        var clusterId = host == ExternalHosts.Kafka ? ExternalHosts.KafkaClusterId : ExternalHosts.OtherKafkaClusterId;
        var brokers = await KafkaBrokers.FormatForPodsAsync(
            nodes,
            TestDependencies.Current.Kafka(),
            clusterId,
            default
        );
        string[] settings =
        [
            .. RealKafka.Settings,
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            // These are Kafka's defaults, which the harness raises for three nodes.
            "default.replication.factor=1",
            "min.insync.replicas=1",
        ];
        try
        {
            foreach (var node in brokers.Nodes)
                await File.AppendAllLinesAsync(node.SettingsFile, settings);
            await Task.WhenAll(brokers.Nodes.Select(node => node.StartAsync(default)));
            return new RealKafka(host, brokers);
        }
        catch
        {
            await brokers.DisposeAsync();
            throw;
        }
    }

    public static async Task ResetAsync(RealKafka kafka, string host)
    {
        await ClearAsync(kafka);
        if (host == ExternalHosts.Kafka)
        {
            await kafka.Admin.CreateTopicsAsync([
                Topic("legacy.orders", 3, new() { ["retention.ms"] = "-1" }),
                Topic("legacy.audit", 1, []),
                Topic("legacy.state", 1, new() { ["cleanup.policy"] = "compact" }),
            ]);
            await kafka.Admin.CreateAclsAsync([
                AllowRead(ResourceType.Topic, "legacy.orders"),
                AllowRead(ResourceType.Group, LegacyUser),
            ]);
            await SetQuotaAsync(kafka, LegacyUser, new QuotaLimits { ProducerByteRate = 1048576 });
        }
        else
        {
            await kafka.Admin.CreateTopicsAsync([Topic("legacy.clicks", 1, [])]);
        }

        await kafka.UseTopicsAsync();
    }

    private static async Task ClearAsync(RealKafka kafka)
    {
        var (admin, image) = (kafka.Admin, kafka.Image);
        if (await RealKafka.RetryAsync(kafka.ListGroupsAsync) is [_, ..] groups)
            await admin.DeleteGroupsAsync(groups);
        if (kafka.Topics is [_, ..] topics)
            await admin.DeleteTopicsAsync(topics.Select(topic => topic.Name));
        await admin.DeleteAclsAsync([
            new AclBindingFilter
            {
                PatternFilter = new() { Type = ResourceType.Any, ResourcePatternType = ResourcePatternType.Any },
                EntryFilter = new() { Operation = AclOperation.Any, PermissionType = AclPermissionType.Any },
            },
        ]);
        foreach (var user in image.Quotas.Keys.Select(quota => quota.User).Distinct())
            await SetQuotaAsync(kafka, user, QuotaLimits.None);
        foreach (var (user, name) in image.Passwords)
        {
            var mechanism = name == "SCRAM-SHA-256" ? ScramMechanism.ScramSha256 : ScramMechanism.ScramSha512;
            await admin.AlterUserScramCredentialsAsync([
                new UserScramCredentialDeletion { User = user, Mechanism = mechanism },
            ]);
        }

        await Eventually.TrueAsync(
            () => Task.FromResult(kafka.Topics.Count == 0 && kafka.Image is { Quotas.Count: 0, Passwords.Count: 0 }),
            "the content of the previous history to be deleted"
        );
    }

    /// <summary>librdkafka has no requests for quotas, so the product's client writes them.</summary>
    private static async Task SetQuotaAsync(RealKafka kafka, string user, QuotaLimits limits)
    {
        using var admin = new KafkaAdmin(kafka.Brokers.BootstrapServers, TimeSpan.FromSeconds(30));
        await admin.SetQuotaAsync(new QuotaEntity { User = new QuotaName(user) }, limits, default);
    }

    private static TopicSpecification Topic(string name, int partitions, Dictionary<string, string> config) =>
        new()
        {
            Name = name,
            NumPartitions = partitions,
            ReplicationFactor = 1,
            Configs = config,
        };

    private static AclBinding AllowRead(ResourceType type, string name) =>
        new()
        {
            Pattern = new()
            {
                Type = type,
                Name = name,
                ResourcePatternType = ResourcePatternType.Literal,
            },
            Entry = new()
            {
                Principal = $"User:{LegacyUser}",
                Host = "*",
                Operation = AclOperation.Read,
                PermissionType = AclPermissionType.Allow,
            },
        };
}
