using System.Diagnostics.CodeAnalysis;
using Confluent.Kafka;

namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>
/// Returns the records of a topic as they arrive, and those of a recreated topic from its beginning. It replaces a
/// stalled consumer, because librdkafka silently keeps the leader epoch of a deleted topic. Not thread-safe.
/// </summary>
internal sealed class TopicFollower(BusClientFactory clients, CancellationToken cancellationToken)
{
    private ConcurrentDictionary<int, long> _positions = new();
    private string? _topicId;

    [SuppressMessage("Usage", "VSTHRD002", Justification = "The task has completed.")]
    public IEnumerable<AuditLogRecord> Follow(IConsumer<string, byte[]> first, List<TopicPartitionOffset> starts)
    {
        _positions = new(starts.ToDictionary(start => start.Partition.Value, start => start.Offset.Value));
        for (var isFirst = true; ; isFirst = false)
        {
            using var replacement = isFirst ? null : AuditLogReadThread.CreateConsumer(clients);
            var (consumer, topic) = (replacement ?? first, clients.Options.Topic);
            consumer.Assign(_positions.Select(each => new TopicPartitionOffset(topic, each.Key, each.Value)));
            var stall = Task.Run(WaitForStallAsync, cancellationToken);
            while (!stall.IsCompleted)
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (Poll(consumer) is not { } consumed)
                    continue;
                _positions[consumed.Partition] = consumed.Offset.Value + (consumed.IsPartitionEOF ? 0 : 1);
                if (!consumed.IsPartitionEOF)
                    yield return AuditLogReadThread.ToRecord(consumed);
            }

            _positions = stall.GetAwaiter().GetResult();
            consumer.Unassign();
        }
    }

    private static ConsumeResult<string, byte[]>? Poll(IConsumer<string, byte[]> consumer)
    {
        try
        {
            return consumer.Consume(AuditLogReadThread.PollTimeout);
        }
        catch (ConsumeException failure) when (TransientErrors.Contains(failure.Error))
        {
            // The client recovers by itself, or is replaced.
            return null;
        }
    }

    /// <summary>Uses a second client, because a request of the consumer would wait behind its fetches.</summary>
    /// <returns>The positions at which a new consumer continues.</returns>
    private async Task<ConcurrentDictionary<int, long>> WaitForStallAsync()
    {
        using var topic = new EventTopicOffsets(clients);
        HashSet<KeyValuePair<int, long>> behind = [];
        while (true)
        {
            try
            {
                var (id, _) = await topic.ReadTopicIdAsync(cancellationToken);
                var (positions, ranges) = (_positions.ToArray(), await topic.QueryAsync(cancellationToken));
                var previousId = _topicId;
                _topicId = ranges.IsEmpty ? _topicId : id ?? _topicId;
                if (previousId is not null && previousId != _topicId)
                    return new(ranges.Keys.ToDictionary(partition => partition, _ => 0L));
                var wasBehind = behind;
                behind =
                [
                    .. positions.Where(each => ranges.TryGetValue(each.Key, out var range) && range.End != each.Value),
                ];
                if (behind.Overlaps(wasBehind))
                    return _positions;
            }
            catch (KafkaException)
            {
                // A new consumer would not help during an outage, and the current one reports a denial itself.
                behind = [];
            }

            await Task.Delay(3 * clients.Options.RequestTimeout, TimeProvider.System, cancellationToken);
        }
    }
}
