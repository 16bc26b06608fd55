using Confluent.Kafka;

namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>Reads all partitions with one consumer, in the order in which the brokers send the records.</summary>
internal sealed class SingleConsumerReader(BusOptions options, CancellationToken cancellationToken)
{
    /// <param name="endOffsets">For each partition, the offset after the last record to read.</param>
    /// <exception cref="KafkaException">A partition does not reach its end offset.</exception>
    public IEnumerable<AuditLogRecord> Read(
        IConsumer<string, byte[]> consumer,
        List<TopicPartitionOffset> partitions,
        Dictionary<int, long> endOffsets
    )
    {
        var unfinished = partitions.ToDictionary(
            start => start.Partition,
            start => new PartitionEndTracker(endOffsets[start.Partition.Value], options.RequestTimeout)
        );
        consumer.Assign(partitions);
        while (unfinished.Count > 0)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (AuditLogReadThread.Poll(consumer, options.RequestTimeout, cancellationToken) is not { } consumed)
            {
                foreach (var end in unfinished.Values)
                    end.RecordIdle(AuditLogReadThread.PollTimeout);
            }
            else if (unfinished.TryGetValue(consumed.Partition, out var end))
            {
                if (end.Accept(consumed))
                    yield return AuditLogReadThread.ToRecord(consumed);
                if (end.IsReached)
                    unfinished.Remove(consumed.Partition);
            }
        }
    }
}
