using Confluent.Kafka;
using Confluent.Kafka.Admin;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>Creates the event topic, and the topics, ACLs and consumer groups that the console polls.</summary>
internal static class KafkaWorkload
{
    private const int MaxAttempts = 60;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    public static string GroupOf(int number) => $"billing-{number:000}";

    public static async Task CreateAsync(string bootstrap, PlatformSize size, CancellationToken cancellationToken)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = bootstrap }).Build();
        var options = new CreateTopicsOptions { RequestTimeout = Timeout, OperationTimeout = Timeout };
        var events = new TopicSpecification
        {
            Name = EventTopicWriter.Topic,
            NumPartitions = EventTopicWriter.Partitions,
            Configs = new Dictionary<string, string> { ["retention.ms"] = "-1", ["segment.ms"] = $"{long.MaxValue}" },
        };
        await admin.CreateTopicsAsync([events], options);
        var names = Enumerable.Range(0, size.Topics).Select(number => EventHistory.TopicOf(number).Name).ToList();
        foreach (var batch in names.Chunk(500))
            await admin.CreateTopicsAsync(
                batch.Select(name => new TopicSpecification { Name = name, NumPartitions = 1 }),
                options
            );
        foreach (var batch in names.Take(size.Users).Chunk(200))
            await admin.CreateAclsAsync(batch.SelectMany(AclsOf), new CreateAclsOptions { RequestTimeout = Timeout });

        await ProduceOneRecordEachAsync(bootstrap, names);
        foreach (var group in names.Index().GroupBy(topic => topic.Index % size.Groups, topic => topic.Item))
        {
            var offsets = group.Select(topic => new TopicPartitionOffset(topic, 0, 0)).ToList();
            await CommitAsync(
                admin,
                new ConsumerGroupTopicPartitionOffsets(GroupOf(group.Key), offsets),
                cancellationToken
            );
        }
    }

    /// <summary>Retries, because the first request makes the broker create and load the offsets topic.</summary>
    private static async Task CommitAsync(
        IAdminClient admin,
        ConsumerGroupTopicPartitionOffsets offsets,
        CancellationToken cancellationToken
    )
    {
        var options = new AlterConsumerGroupOffsetsOptions { RequestTimeout = Timeout };
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await admin.AlterConsumerGroupOffsetsAsync([offsets], options);
                return;
            }
            catch (AlterConsumerGroupOffsetsException) when (attempt < MaxAttempts)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
            }
            catch (AlterConsumerGroupOffsetsException failure)
            {
                var result = failure.Results[0];
                var error = result.Partitions?.Find(partition => partition.Error.IsError)?.Error ?? result.Error;
                throw new KafkaException(error, failure);
            }
        }
    }

    /// <summary>Waits until the broker has created every log, and gives every group some lag.</summary>
    private static async Task ProduceOneRecordEachAsync(string bootstrap, List<string> topics)
    {
        using var producer = new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = bootstrap })
            .SetLogHandler((_, _) => { })
            .Build();
        foreach (var batch in topics.Chunk(500))
            await Task.WhenAll(
                batch.Select(topic => producer.ProduceAsync(topic, new Message<Null, string> { Value = "order" }))
            );
    }

    private static IEnumerable<AclBinding> AclsOf(string name) =>
        new[] { AclOperation.Read, AclOperation.Write, AclOperation.Describe }.Select(operation => new AclBinding
        {
            Pattern = new ResourcePattern
            {
                Type = ResourceType.Topic,
                Name = name,
                ResourcePatternType = ResourcePatternType.Literal,
            },
            Entry = new AccessControlEntry
            {
                Principal = $"User:{name}",
                Host = "*",
                Operation = operation,
                PermissionType = AclPermissionType.Allow,
            },
        });
}
