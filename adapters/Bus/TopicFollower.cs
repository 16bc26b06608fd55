using Confluent.Kafka;
using GitOpsKafka.Platform.Events;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Returns the records of a topic as they arrive. It replaces a consumer that has stalled, because librdkafka silently
/// keeps the leader epoch of a deleted topic, which the leaders of a recreated topic reject. Not thread-safe.
/// </summary>
internal sealed class TopicFollower(BusClientFactory clients, CancellationToken cancellationToken)
{
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(1);

    public IEnumerable<AuditLogRecord> Follow(IConsumer<string, byte[]> first, List<TopicPartitionOffset> starts)
    {
        var positions = starts.ToDictionary(start => start.TopicPartition, start => start.Offset);
        foreach (var record in FollowUntilStalled(first, positions))
            yield return record;
        while (true)
        {
            using var consumer = AuditLogReadThread.CreateConsumer(clients);
            foreach (var record in FollowUntilStalled(consumer, positions))
                yield return record;
        }
    }

    private IEnumerable<AuditLogRecord> FollowUntilStalled(
        IConsumer<string, byte[]> consumer,
        Dictionary<TopicPartition, Offset> positions
    )
    {
        consumer.Assign(positions.Select(position => new TopicPartitionOffset(position.Key, position.Value)));
        var (behind, idleTime) = (new HashSet<TopicPartition>(), TimeSpan.Zero);
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (AuditLogReadThread.Poll(consumer, requestTimeout: null, cancellationToken) is { } consumed)
            {
                behind.Remove(consumed.TopicPartition);
                positions[consumed.TopicPartition] = consumed.IsPartitionEOF ? consumed.Offset : consumed.Offset + 1;
                if (!consumed.IsPartitionEOF)
                    yield return AuditLogReadThread.ToRecord(consumed);
            }
            else if ((idleTime += AuditLogReadThread.PollTimeout) >= clients.Options.RequestTimeout)
            {
                // A partition has stalled if it was behind at the last check, and has returned nothing since.
                if (behind.Count > 0)
                    break;
                (behind, idleTime) = (FindBehind(consumer, positions), TimeSpan.Zero);
            }
        }

        consumer.Unassign();
    }

    private static HashSet<TopicPartition> FindBehind(
        IConsumer<string, byte[]> consumer,
        Dictionary<TopicPartition, Offset> positions
    )
    {
        try
        {
            return
            [
                .. positions.Keys.Where(each =>
                    consumer.QueryWatermarkOffsets(each, QueryTimeout).High != positions[each]
                ),
            ];
        }
        catch (KafkaException failure) when (TransientErrors.Contains(failure.Error))
        {
            // A new consumer would not help during an outage.
            return [];
        }
    }
}
