using Confluent.Kafka;

namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>
/// Reads each partition separately and merges the records by time, so that no partition gets ahead of the others. A
/// single consumer cannot do this: it returns records in the order in which the brokers send them, and librdkafka
/// discards the fetched records of a paused partition. If there are more partitions than consumers, some partitions
/// share a consumer in turn.
/// </summary>
/// <param name="maxConsumers">The maximum number of open consumers.</param>
internal sealed class MergingPartitionReader(
    BusClientFactory clients,
    int maxConsumers,
    CancellationToken cancellationToken
)
{
    // The records that are buffered per partition. Buffered records survive garbage collections, which is expensive.
    private const int BufferedRecords = 32;

    // A consumer that partitions share discards what it has fetched at each turn, so its turns are longer.
    private const int BufferedRecordsIfShared = 1000;

    /// <param name="firstConsumer">The first consumer. The reader creates the others as needed.</param>
    /// <param name="endOffsets">For each partition, the offset after the last record to read.</param>
    /// <exception cref="KafkaException">A partition does not reach its end offset.</exception>
    public IEnumerable<AuditLogRecord> Read(
        IConsumer<string, byte[]> firstConsumer,
        List<TopicPartitionOffset> partitions,
        Dictionary<int, long> endOffsets
    )
    {
        List<IConsumer<string, byte[]>> consumers = [firstConsumer];
        try
        {
            while (consumers.Count < Math.Min(maxConsumers, partitions.Count))
                consumers.Add(AuditLogReadThread.CreateConsumer(clients, maxConsumers));
            // Assign all consumers up front, so that they connect concurrently.
            foreach (var (consumer, partition) in consumers.Zip(partitions))
                consumer.Assign(partition);
            var buffered = partitions.Count > consumers.Count ? BufferedRecordsIfShared : BufferedRecords;
            foreach (
                var record in AuditLogMerge.ByTime(
                    partitions.Select(
                        (partition, index) =>
                            Read(
                                consumers[index % consumers.Count],
                                partition,
                                endOffsets[partition.Partition.Value],
                                buffered
                            )
                    )
                )
            )
                yield return record;
        }
        finally
        {
            foreach (var consumer in consumers.Skip(1))
                consumer.Dispose();
        }
    }

    private IEnumerable<AuditLogRecord> Read(
        IConsumer<string, byte[]> consumer,
        TopicPartitionOffset start,
        long endOffset,
        int maxBuffered
    )
    {
        var (nextOffset, end) = (
            start.Offset.Value,
            new PartitionEndTracker(endOffset, clients.Options.RequestTimeout)
        );
        while (!end.IsReached)
        {
            if (consumer.Assignment is not [var assigned] || assigned != start.TopicPartition)
                consumer.Assign(new TopicPartitionOffset(start.TopicPartition, nextOffset));
            var records = new List<AuditLogRecord>();
            while (!end.IsReached && records.Count < maxBuffered)
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (
                    AuditLogReadThread.Poll(consumer, clients.Options.RequestTimeout, cancellationToken)
                    is not { } consumed
                )
                {
                    end.RecordIdle(AuditLogReadThread.PollTimeout);
                }
                else if (consumed.Partition == start.Partition && end.Accept(consumed))
                {
                    records.Add(AuditLogReadThread.ToRecord(consumed));
                    nextOffset = consumed.Offset.Value + 1;
                }
            }

            // Otherwise the consumer would keep fetching past the end offset.
            if (end.IsReached)
                consumer.Unassign();
            foreach (var record in records)
                yield return record;
        }
    }
}
