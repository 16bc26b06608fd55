using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Reads the offsets of partitions from their leaders, and the IDs and retention of topics.
public sealed partial class KafkaAdmin
{
    private const int PartitionsPerRequest = 5000;
    private const int TopicsPerRequest = 2000;

    /// <summary>Retention beyond this counts as unlimited. Some users set the largest 64-bit number.</summary>
    private static readonly TimeSpan MaxRetention = TimeSpan.FromDays(36_500);

    public Task<IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>> ListOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) =>
        ReadFromLeadersAsync(
            partitions,
            (leader, led) => ListRangesAsync(leader, led, cancellationToken),
            cancellationToken
        );

    public Task<IReadOnlyDictionary<PartitionId, Observed<TimedOffset?>>> FindOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        DateTimeOffset time,
        CancellationToken cancellationToken
    ) =>
        ReadFromLeadersAsync(
            partitions,
            (leader, led) =>
                RequestOffsetsAsync(leader, led, time.ToUnixTimeMilliseconds(), ToRecord, cancellationToken),
            cancellationToken
        );

    public async Task<IReadOnlyDictionary<string, string>> DescribeTopicIdsAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    )
    {
        var cluster = await _metadata.RequestAsync(MetadataMessage.ForLeaders(topics), cancellationToken);
        return cluster
            .Topics.Values.Where(topic => topic.Id != Guid.Empty)
            .ToDictionary(topic => topic.Name, topic => $"{topic.Id:N}", StringComparer.Ordinal);
    }

    public async Task<IReadOnlyDictionary<string, RetentionLimits>> DescribeRetentionAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    )
    {
        var retention = new Dictionary<string, RetentionLimits>(StringComparer.Ordinal);
        foreach (var chunk in topics.Chunk(TopicsPerRequest))
        {
            var request = ConfigsMessage.ForTopics(chunk, "cleanup.policy", "retention.ms", "retention.bytes");
            foreach (var topic in await _metadata.RequestAsync(request, cancellationToken))
            {
                if (!topic.Error.IsError)
                    retention[topic.Name] = LimitsOf(topic);
            }
        }

        return retention;
    }

    private static RetentionLimits LimitsOf(ConfigsResponse topic)
    {
        var policy = ValueOf("cleanup.policy") ?? "delete";
        var compacts = policy.Contains("compact", StringComparison.Ordinal);
        if (!policy.Contains("delete", StringComparison.Ordinal))
            return new RetentionLimits(Age: null, Bytes: null, compacts);
        var age = LimitOf("retention.ms");
        return new RetentionLimits(
            age < MaxRetention.TotalMilliseconds ? TimeSpan.FromMilliseconds(age.Value) : null,
            LimitOf("retention.bytes"),
            compacts
        );

        string? ValueOf(string key) => topic.Settings.FirstOrDefault(setting => setting.Name == key)?.Value;

        // A negative number means unlimited.
        long? LimitOf(string key) =>
            long.TryParse(ValueOf(key), NumberStyles.None, CultureInfo.InvariantCulture, out var limit) ? limit : null;
    }

    private static async Task<Dictionary<PartitionId, Observed<OffsetRange>>> ListRangesAsync(
        BrokerBatches leader,
        List<PartitionId> led,
        CancellationToken cancellationToken
    )
    {
        // The start is read first, so that it is never beyond the end.
        var starts = await RequestOffsetsAsync(
            leader,
            led,
            ListOffsetsMessage.Earliest,
            found => found.Offset,
            cancellationToken
        );
        var ends = await RequestOffsetsAsync(
            leader,
            led,
            ListOffsetsMessage.Latest,
            found => found.Offset,
            cancellationToken
        );
        return led.ToDictionary(partition => partition, partition => ToRange(starts[partition], ends[partition]));
    }

    private static Task<Dictionary<PartitionId, Observed<T>>> RequestOffsetsAsync<T>(
        BrokerBatches leader,
        List<PartitionId> led,
        long timestamp,
        Func<(long Offset, long Timestamp), T> convert,
        CancellationToken cancellationToken
    ) =>
        leader.SendAsync(
            led,
            PartitionsPerRequest,
            chunk => ListOffsetsMessage.Create([.. chunk.Select(id => (id, ListOffsetsMessage.AnyEpoch))], timestamp),
            convert,
            cancellationToken
        );

    private static Observed<OffsetRange> ToRange(Observed<long> start, Observed<long> end)
    {
        if (start is Observed<long>.Known first && end is Observed<long>.Known last)
            return new Observed<OffsetRange>.Known(new OffsetRange(first.Value, last.Value));
        var unknown = start as Observed<long>.Unknown ?? (Observed<long>.Unknown)end;
        return new Observed<OffsetRange>.Unknown(unknown.Reason);
    }

    /// <summary>A producer can set any timestamp, including one that is beyond the range of dates.</summary>
    private static TimedOffset? ToRecord((long Offset, long Timestamp) found)
    {
        if (found.Offset < 0)
            return null;
        var timestamp = Math.Clamp(found.Timestamp, 0, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds());
        return new TimedOffset(found.Offset, DateTimeOffset.FromUnixTimeMilliseconds(timestamp));
    }

    private async Task<IReadOnlyDictionary<PartitionId, Observed<T>>> ReadFromLeadersAsync<T>(
        IReadOnlyCollection<PartitionId> partitions,
        Func<BrokerBatches, List<PartitionId>, Task<Dictionary<PartitionId, Observed<T>>>> read,
        CancellationToken cancellationToken
    )
    {
        if (partitions.Count == 0)
            return ImmutableDictionary<PartitionId, Observed<T>>.Empty;
        var names = partitions.Select(partition => partition.Topic).ToHashSet(StringComparer.Ordinal);
        var view = await _metadata.ReadAsync(names, cancellationToken);
        var topics = view.Topics.ToDictionary(topic => topic.Name, StringComparer.Ordinal);
        var ledByBroker = view.Cluster.Brokers.ToDictionary(broker => broker.Id, _ => new List<PartitionId>());
        var results = new Dictionary<PartitionId, Observed<T>>();
        foreach (var partition in partitions)
        {
            var topic = topics.GetValueOrDefault(partition.Topic);
            if (topic is not null && IsMissing(topic, partition))
                continue;
            var leader = topic?.Partitions.ElementAtOrDefault(partition.Number)?.Leader;
            if (leader is not null && ledByBroker.TryGetValue(leader.Value, out var led))
                led.Add(partition);
            else
                results[partition] = new Observed<T>.Unknown($"list the offsets of {partition}: it has no leader");
        }

        var responses = await Task.WhenAll(
            view.Cluster.Brokers.Select(broker => read(new BrokerBatches(_shortCalls, broker), ledByBroker[broker.Id]))
        );
        foreach (var (partition, result) in responses.SelectMany(response => response))
            results[partition] = result;
        return results;
    }

    /// <summary>The assignment of a classic group comes from a client, and can name any topic and number.</summary>
    private static bool IsMissing(TopicMetadataResponse topic, PartitionId partition) =>
        topic.Error == ErrorCode.NoError
            ? partition.Number < 0 || partition.Number >= topic.Partitions.Length
            : topic.Error is ErrorCode.UnknownTopicOrPart or ErrorCode.TopicException;
}
