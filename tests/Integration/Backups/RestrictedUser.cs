using Confluent.Kafka.Admin;
using GitOpsKafka.Backup.Kafka;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>A user who may describe the cluster, use one topic and describe one group.</summary>
internal sealed class RestrictedUser : IAsyncDisposable
{
    private readonly TempFolder _folder = new("restricted-user");
    private readonly AclBinding[] _acls;

    private RestrictedUser(CaptureBroker broker, AclBinding[] acls)
    {
        _acls = acls;
        File.WriteAllText(_folder.File("client.pem"), broker.ClientPem);
        Properties = new Dictionary<string, string>
        {
            ["security.protocol"] = "SASL_SSL",
            ["sasl.mechanism"] = "PLAIN",
            ["sasl.username"] = CaptureBroker.User,
            ["sasl.password"] = CaptureBroker.Password,
            ["ssl.ca.location"] = broker.CaFile,
            ["ssl.certificate.location"] = _folder.File("client.pem"),
            ["ssl.key.location"] = _folder.File("client.pem"),
        };
        var connection = broker.Kafka.Connection with { Bootstrap = broker.SecureBootstrap };
        var client = ClusterClientFactory.Create(connection, TimeProvider.System, Properties);
        Kafka = new SourceKafka(broker.Kafka.Connection.Bootstrap, client);
    }

    /// <summary>The client properties for the broker's secure listener.</summary>
    public Dictionary<string, string> Properties { get; }

    /// <summary>Only its <see cref="SourceKafka.Client"/> connects as this user.</summary>
    public SourceKafka Kafka { get; }

    public static async Task<RestrictedUser> CreateAsync(CaptureBroker broker, string topic, string group)
    {
        AclBinding[] acls =
        [
            Allow(ResourceType.Broker, "kafka-cluster", AclOperation.Describe),
            Allow(ResourceType.Group, group, AclOperation.Describe),
            Allow(ResourceType.Topic, topic, AclOperation.All),
        ];
        await broker.Kafka.Admin.CreateAclsAsync(acls);
        await Eventually.TrueAsync(
            async () => (await broker.Kafka.Admin.DescribeAclsAsync(acls[^1].ToFilter())).AclBindings.Count > 0,
            "the ACLs"
        );
        return new RestrictedUser(broker, acls);
    }

    public async ValueTask DisposeAsync()
    {
        await Kafka.Admin.DeleteAclsAsync(_acls.Select(acl => acl.ToFilter()));
        Kafka.Dispose();
        _folder.Dispose();
    }

    private static AclBinding Allow(ResourceType type, string name, AclOperation operation) =>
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
                Principal = $"User:{CaptureBroker.User}",
                Host = "*",
                Operation = operation,
                PermissionType = AclPermissionType.Allow,
            },
        };
}
