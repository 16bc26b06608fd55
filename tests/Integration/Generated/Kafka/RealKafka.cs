using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration.Generated.Kafka;

/// <summary>
/// Observes real brokers through their metadata log and librdkafka, and acts as the applications that use them. Not
/// thread-safe.
/// </summary>
/// <param name="name">The name of the server in a snapshot.</param>
internal sealed class RealKafka(string name, KafkaBrokers brokers) : IRealServer, IAsyncDisposable
{
    private const int RecordsPerPartition = 100;
    private const int DistinctKeys = 10;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryLimit = TimeSpan.FromMinutes(2);

    private IAdminClient? _admin;
    private (long Length, MetadataImage Image) _decoded = (0, MetadataImage.Of([]));

    /// <summary>
    /// The configuration of every node. An idle controller appends nothing to the metadata log, and retention takes
    /// effect within a second instead of five minutes.
    /// </summary>
    public static IReadOnlyList<string> Settings { get; } =
    [
        "super.users=User:ANONYMOUS",
        "metadata.max.idle.interval.ms=0",
        "log.initial.task.delay.ms=5000",
        "log.retention.check.interval.ms=500",
    ];

    public string Prefix => $"kafka/{name}/";

    public KafkaBrokers Brokers => brokers;

    public bool IsRunning => brokers.Nodes.Any(node => node.IsRunning);

    public IAdminClient Admin =>
        _admin ??= new AdminClientBuilder(new AdminClientConfig { BootstrapServers = brokers.BootstrapServers })
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, _) => { })
            .Build();

    /// <summary>The state according to the node that has replicated most of the metadata log.</summary>
    public MetadataImage Image
    {
        get
        {
            var segment = brokers
                .Nodes.Select(node => new FileInfo($"{node.DataFolder}/__cluster_metadata-0/{0:d20}.log"))
                .Where(file => file.Exists)
                .MaxBy(file => file.Length);
            if (segment is not null && segment.Length != _decoded.Length)
                _decoded = (segment.Length, MetadataImage.Of(File.ReadAllBytes(segment.FullName)));
            return _decoded.Image;
        }
    }

    /// <summary>The topics of clients.</summary>
    public List<MetadataImage.Topic> Topics => [.. Image.Topics.Where(topic => !IsInternal($"topic/{topic.Name}"))];

    /// <summary>
    /// Whether every replica is in sync, so that no broker is catching up and no partition is moving.
    /// </summary>
    public bool IsInSync =>
        Image.Topics.SelectMany(topic => topic.Partitions.Values).All(each => each.Isr.Length == each.Replicas.Length);

    /// <summary>Stops before a password that has just been set, because it may be the start of a removal.</summary>
    public IEnumerable<ServerWrite> ReadWrites()
    {
        var recent = TimeProvider.System.GetUtcNow() - TimeSpan.FromSeconds(2);
        return Image
            .Writes.Where(write => !IsInternal(write.Target))
            .TakeWhile(write => write.Detail != "set-password" || write.Time < recent);
    }

    public async Task<Dictionary<string, JsonNode>> ReadObjectsAsync()
    {
        var objects = new Dictionary<string, JsonNode>();
        if (!IsRunning)
            return objects;
        var starts = await RetryAsync(() => SumOffsetsAsync(OffsetSpec.Earliest()));
        var ends = await RetryAsync(() => SumOffsetsAsync(OffsetSpec.Latest()));
        var image = Image;
        var live = brokers.Nodes.Where(node => node.IsRunning).Select(node => node.NodeId).ToList();
        Add(
            "cluster",
            new
            {
                id = brokers.ClusterId,
                brokers = live,
                voters = image.Voters,
                features = image.Features,
            }
        );
        Add("broker/default", new { config = new Dictionary<string, string>() });
        foreach (var (broker, config) in image.BrokerConfigs.Where(entry => entry.Value.Count > 0))
            Add($"broker/{broker}", new { config });
        foreach (var topic in Topics)
        {
            var partitions = topic.Partitions.Values;
            Add(
                $"topic/{topic.Name}",
                new
                {
                    id = topic.Id,
                    partitions = partitions.Count,
                    replicationFactor = partitions.First().Replicas.Length,
                    config = topic.Config,
                    replicas = partitions.Select(partition => partition.Replicas),
                    isr = partitions.Select(partition => partition.Isr),
                    records = ends.GetValueOrDefault(topic.Name) - starts.GetValueOrDefault(topic.Name),
                }
            );
        }

        foreach (var user in image.Users)
        {
            Add(
                $"principal/{user}",
                new
                {
                    acls = image
                        .Acls.Where(acl => acl.User == user)
                        .Select(acl => acl.Text)
                        .Order(StringComparer.Ordinal),
                    quotas = image
                        .Quotas.Where(quota => quota.Key.User == user)
                        .ToDictionary(quota => quota.Key.Key, quota => quota.Value),
                    mechanisms = image
                        .Passwords.Where(password => password.User == user)
                        .Select(password => password.Mechanism)
                        .Order(StringComparer.Ordinal),
                }
            );
        }

        foreach (var (group, offsets) in await RetryAsync(ReadOffsetsAsync))
            Add($"group/{group}", new { offsets });
        return objects;

        void Add(string key, object value) => objects[key] = JsonSerializer.SerializeToNode(value)!;
    }

    /// <summary>
    /// Writes records that are one day old to each unused topic, and commits a group's position in it.
    /// </summary>
    public async Task UseTopicsAsync()
    {
        if (!IsRunning)
            return;
        var ends = await RetryAsync(() => SumOffsetsAsync(OffsetSpec.Latest()));
        var empty = Topics.FindAll(topic => ends.GetValueOrDefault(topic.Name) == 0);
        if (empty.Count == 0)
            return;
        // A new producer has no metadata of an earlier topic with the same name.
        var config = new ProducerConfig { BootstrapServers = brokers.BootstrapServers, MessageTimeoutMs = 60_000 };
        using var producer = new ProducerBuilder<string, string>(config).SetLogHandler((_, _) => { }).Build();
        await Task.WhenAll(empty.Select(topic => UseTopicAsync(producer, topic)));
    }

    public async Task<List<string>> ListGroupsAsync()
    {
        var listed = await Admin.ListConsumerGroupsAsync(new ListConsumerGroupsOptions { RequestTimeout = Timeout });
        return listed.Valid.ConvertAll(group => group.GroupId);
    }

    /// <summary>
    /// Repeats a request while a node restarts, a new partition has no leader, or a group has no coordinator.
    /// </summary>
    public static async Task<T> RetryAsync<T>(Func<Task<T>> request)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                return await request();
            }
            catch (KafkaException) when (waited.Elapsed < RetryLimit)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(250));
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        _admin?.Dispose();
        return brokers.DisposeAsync();
    }

    private static bool IsInternal(string target) => target == "topic/__consumer_offsets";

    private async Task UseTopicAsync(IProducer<string, string> producer, MetadataImage.Topic topic)
    {
        var timestamp = new Timestamp(TimeProvider.System.GetUtcNow().AddDays(-1));
        var deliveries = await Task.WhenAll(
            from partition in topic.Partitions.Keys
            from number in Enumerable.Range(0, RecordsPerPartition)
            let record = new Message<string, string>
            {
                Key = $"{number % DistinctKeys}",
                Value = $"{number}",
                Timestamp = timestamp,
            }
            select producer.ProduceAsync(new TopicPartition(topic.Name, partition), record)
        );
        var positions = deliveries
            .GroupBy(delivery => delivery.TopicPartition, delivery => delivery.Offset.Value)
            .Select(offsets => new TopicPartitionOffset(offsets.Key, offsets.Min() + (RecordsPerPartition / 2)));
        var group = new ConsumerGroupTopicPartitionOffsets($"reader.{topic.Name}", [.. positions]);
        await RetryAsync(() => Admin.AlterConsumerGroupOffsetsAsync([group], new() { RequestTimeout = Timeout }));
    }

    /// <summary>Returns the sum of the start offsets or of the end offsets of each topic.</summary>
    private async Task<Dictionary<string, long>> SumOffsetsAsync(OffsetSpec end)
    {
        var partitions = Topics
            .SelectMany(topic => topic.Partitions.Keys.Select(number => new TopicPartition(topic.Name, number)))
            .Select(partition => new TopicPartitionOffsetSpec { TopicPartition = partition, OffsetSpec = end })
            .ToList();
        if (partitions.Count == 0 || !IsRunning)
            return [];
        try
        {
            var listed = await Admin.ListOffsetsAsync(partitions, new ListOffsetsOptions { RequestTimeout = Timeout });
            return listed
                .ResultInfos.Select(info => info.TopicPartitionOffsetError)
                .GroupBy(offset => offset.Topic)
                .ToDictionary(topic => topic.Key, topic => topic.Sum(offset => offset.Offset.Value));
        }
        catch (KafkaException failure)
        {
            // The next attempt gets a client that has no cached leaders from before a restart.
            _admin!.Dispose();
            _admin = null;
            var results = (failure as ListOffsetsException)?.Result.ResultInfos ?? [];
            var error = results
                .Select(info => info.TopicPartitionOffsetError.Error)
                .FirstOrDefault(each => each.IsError);
            throw new KafkaException(error ?? failure.Error, failure);
        }
    }

    /// <summary>Returns the committed offsets of each group that has some.</summary>
    private async Task<Dictionary<string, Dictionary<string, long>>> ReadOffsetsAsync()
    {
        var groups = new Dictionary<string, Dictionary<string, long>>();
        foreach (var group in IsRunning ? await ListGroupsAsync() : [])
        {
            var listed = await Admin.ListConsumerGroupOffsetsAsync(
                [new ConsumerGroupTopicPartitions(group, null)],
                new ListConsumerGroupOffsetsOptions { RequestTimeout = Timeout }
            );
            if (listed[0].Partitions is [_, ..] offsets)
                groups[group] = offsets.ToDictionary(
                    each => $"{each.Topic}-{each.Partition.Value}",
                    each => each.Offset.Value
                );
        }

        return groups;
    }
}
