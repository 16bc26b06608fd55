using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Finds the next committed records of partitions with one fetch per leader.
public sealed partial class KafkaAdmin
{
    private const int MaxBytesPerLeader = 1024 * 1024;

    public async Task<IReadOnlyDictionary<PartitionId, NextRecord>> FindNextRecordsAsync(
        IReadOnlyDictionary<PartitionId, OffsetRange> ranges,
        CancellationToken cancellationToken
    )
    {
        var found = new Dictionary<PartitionId, NextRecord>();
        foreach (var led in (await LocateAsync(ranges, cancellationToken)).GroupBy(read => read.Partition.Leader!))
        {
            var request = FetchMessage.ByIdOrName([.. led], MaxBytesPerLeader);
            var response = await new BrokerBatches(_shortCalls, led.Key).TrySendAsync(request, cancellationToken);
            foreach (var read in led)
            {
                var id = read.Partition.Id;
                if (response.Value?.Find(read.Partition) is { Error: ErrorCode.NoError } fetched)
                    found[id] = Search(fetched, read);
            }
        }

        return found;
    }

    /// <summary>The cursor fails at a compressed batch with committed records, which is also a result.</summary>
    private static NextRecord Search(FetchedPartition fetched, PartitionRead read)
    {
        using var cursor = new RecordCursor(decompressor: null);
        cursor.Reset(fetched.Batches, fetched.Aborted, read.Position, read.End);
        var next = cursor.MoveNext()
            ? new NextRecord(cursor.Offset, IsFound: true)
            : new NextRecord(cursor.Position, IsFound: cursor.Failure is not null);

        cursor.Reset(fetched.Batches, fetched.Aborted, read.Position, read.End);
        var count = 0L;
        while (cursor.MoveNextBatch())
            count += Math.Min(cursor.Batch.RecordCount, Math.Min(cursor.Batch.NextOffset, read.End) - cursor.Position);
        return next with { CountedTo = cursor.Position, Count = count };
    }

    /// <summary>Returns the reads of the partitions that have a leader.</summary>
    private async Task<List<PartitionRead>> LocateAsync(
        IReadOnlyDictionary<PartitionId, OffsetRange> ranges,
        CancellationToken cancellationToken
    )
    {
        var topics = ranges.Keys.Select(partition => partition.Topic).ToHashSet(StringComparer.Ordinal);
        var cluster = await _metadata.RequestAsync(MetadataMessage.ForLeaders(topics), cancellationToken);
        var reads = new List<PartitionRead>();
        foreach (var (id, range) in ranges)
        {
            var partition = cluster.Topics.GetValueOrDefault(id.Topic)?.Partitions.ElementAtOrDefault(id.Number);
            if (partition is { Leader: not null })
                reads.Add(new PartitionRead(partition, range.Start, range.End));
        }

        return reads;
    }
}
