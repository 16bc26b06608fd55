using Confluent.Kafka;
using Confluent.Kafka.Admin;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Migration;

/// <summary>Reads and changes a Kafka cluster as its administrator, without any code of the product.</summary>
/// <param name="bootstrapServers">A plaintext listener whose clients are super users.</param>
internal sealed class ClusterOwner(string bootstrapServers) : IDisposable
{
    private const string Retention = "retention.ms";

    private readonly IAdminClient _admin = new AdminClientBuilder(
        new AdminClientConfig { BootstrapServers = bootstrapServers }
    )
        .SetLogHandler((_, _) => { })
        .Build();

    public Task CreateTopicAsync(string name, int partitions, string retention) =>
        _admin.CreateTopicsAsync([
            new TopicSpecification
            {
                Name = name,
                NumPartitions = partitions,
                ReplicationFactor = 1,
                Configs = new(StringComparer.Ordinal) { [Retention] = retention },
            },
        ]);

    public async Task<int> CountPartitionsAsync(string topic) =>
        (await _admin.DescribeTopicsAsync(TopicCollection.OfTopicNames([topic]))).TopicDescriptions[0].Partitions.Count;

    public async Task<string> GetRetentionAsync(string topic) =>
        (await _admin.DescribeConfigsAsync([ResourceOf(topic)]))[0].Entries[Retention].Value;

    public Task SetRetentionAsync(string topic, string value) =>
        _admin.IncrementalAlterConfigsAsync(
            new Dictionary<ConfigResource, List<ConfigEntry>>
            {
                [ResourceOf(topic)] =
                [
                    new ConfigEntry
                    {
                        Name = Retention,
                        Value = value,
                        IncrementalOperation = AlterConfigOpType.Set,
                    },
                ],
            }
        );

    /// <param name="type">Either <c>cluster</c>, <c>topic</c> or <c>group</c>.</param>
    /// <param name="name">The name of the topic or group. It is ignored for the cluster.</param>
    public Task AllowAsync(string user, string type, string? name, params IEnumerable<string> operations) =>
        _admin.CreateAclsAsync(
            operations.Select(operation => new AclBinding
            {
                Pattern = new ResourcePattern
                {
                    // In the ACL requests of librdkafka, the type Broker stands for the cluster.
                    Type = type == "cluster" ? ResourceType.Broker : Enum.Parse<ResourceType>(type, ignoreCase: true),
                    Name = type == "cluster" ? "kafka-cluster" : name,
                    ResourcePatternType = ResourcePatternType.Literal,
                },
                Entry = new AccessControlEntry
                {
                    Principal = $"User:{user}",
                    Host = "*",
                    Operation = Enum.Parse<AclOperation>(operation),
                    PermissionType = AclPermissionType.Allow,
                },
            })
        );

    /// <summary>Returns the ACLs of a user in a sorted form such as <c>Read orders.v1</c>.</summary>
    public async Task<List<string>> ListAclsAsync(string user)
    {
        var filter = new AclBindingFilter
        {
            PatternFilter = new ResourcePatternFilter
            {
                Type = ResourceType.Any,
                ResourcePatternType = ResourcePatternType.Any,
            },
            EntryFilter = new AccessControlEntryFilter
            {
                Principal = $"User:{user}",
                Operation = AclOperation.Any,
                PermissionType = AclPermissionType.Any,
            },
        };
        var acls = (await _admin.DescribeAclsAsync(filter)).AclBindings;
        return [.. acls.Select(acl => $"{acl.Entry.Operation} {acl.Pattern.Name}").Order(StringComparer.Ordinal)];
    }

    public async Task ProduceAsync(string topic, int count)
    {
        var config = new ProducerConfig { BootstrapServers = bootstrapServers };
        using var producer = new ProducerBuilder<Null, int>(config).SetLogHandler((_, _) => { }).Build();
        foreach (var value in Enumerable.Range(0, count))
            await producer.ProduceAsync(new TopicPartition(topic, 0), new Message<Null, int> { Value = value });
    }

    /// <summary>Returns the offset of a group in the first partition of a topic.</summary>
    public async Task<long> GetOffsetAsync(string group, string topic) =>
        (await _admin.ListConsumerGroupOffsetsAsync([new ConsumerGroupTopicPartitions(group, [new(topic, 0)])]))[0]
            .Partitions[0]
            .Offset;

    public void Dispose() => _admin.Dispose();

    private static ConfigResource ResourceOf(string topic) => new() { Type = ResourceType.Topic, Name = topic };
}
