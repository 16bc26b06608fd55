using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>Writes random records with one codec, and adds them to the model. Not thread-safe.</summary>
internal sealed class ModelProducer(
    SourceKafka kafka,
    CompressionType codec,
    HistoryLog log,
    string? transactionalId = null
) : IDisposable
{
    public IProducer<byte[]?, byte[]?> Client { get; } =
        kafka.CreateProducer(
            new ProducerConfig
            {
                EnableIdempotence = true,
                CompressionType = codec,
                TransactionalId = transactionalId,
                TransactionTimeoutMs = 900_000,
                MessageTimeoutMs = (int)ClientCalls.Timeout.TotalMilliseconds,
                // Each write is flushed, so its records form one batch.
                LingerMs = 5000,
                // With several requests in flight, a retry can be acknowledged without its offset.
                MaxInFlight = 1,
            }
        );

    public async Task<List<ModelRecord>> WriteAsync(
        ModelPartition partition,
        int count,
        Random random,
        ModelTransaction? transaction = null
    )
    {
        var now = TimeProvider.System.GetUtcNow();
        var messages = Enumerable
            .Range(0, count)
            .Select(index => CreateMessage(partition, index, now, random))
            .ToList();
        var deliveries = messages.ConvertAll(message => Client.ProduceAsync(partition.Id, message));
        await ClientCalls.BlockAsync(() => Client.Flush(ClientCalls.Timeout));
        var results = await Task.WhenAll(deliveries);

        var records = new List<ModelRecord>();
        foreach (var (message, result) in messages.Zip(results))
        {
            // Kafka acknowledges a repeated batch with its highest timestamp as the append time, in any topic.
            var timestamp = partition.Topic.HasLogAppendTime ? result.Timestamp : message.Timestamp;
            var content = ModelRecord.ContentOf(message, timestamp);
            records.Add(new(result.Offset, Encoding.UTF8.GetString(message.Key ?? []), content, now, transaction));
        }

        partition.Records.AddRange(records);
        transaction?.Outputs.AddRange(records.Select(record => (partition, record)));
        log.Write(
            $"{transactionalId ?? "producer"} wrote {partition} {records[0].Offset}..{records[^1].Offset}, {codec}"
        );
        log.Count(count < 100 ? HistoryEvent.SmallWrite : HistoryEvent.LargeWrite);
        log.Count(
            codec == CompressionType.None ? HistoryEvent.UncompressedWrite : Enum.Parse<HistoryEvent>($"{codec}Write")
        );
        if (results[0].Timestamp.Type == TimestampType.LogAppendTime)
            log.Count(HistoryEvent.LogAppendTimeWrite);
        return records;
    }

    public void Dispose() => Client.Dispose();

    private static Message<byte[]?, byte[]?> CreateMessage(
        ModelPartition partition,
        int index,
        DateTimeOffset now,
        Random random
    )
    {
        // Half of the keys are never reused, so compaction cannot explain the loss of a whole batch.
        var number = partition.Records.Count + index;
        var key = index % 2 == 0 ? $"order-{number}" : $"user-{random.Next(4)}";
        var headers = new Headers { { "number", BitConverter.GetBytes(number) } };
        for (var extra = random.Next(3); extra > 0; extra--)
            headers.Add("trace", random.Next(2) == 0 ? null : [(byte)random.Next(256)]);
        return new Message<byte[]?, byte[]?>
        {
            Key = random.Next(10) == 0 && !partition.Topic.IsCompacted ? null : Encoding.UTF8.GetBytes(key),
            // librdkafka sends a batch uncompressed unless the codec makes it smaller.
            Value = random.Next(10) == 0 ? null : [.. random.GetItems("abcd"u8, random.Next(80)), .. new byte[100]],
            Headers = headers,
            Timestamp = new Timestamp(now.AddMilliseconds(-random.Next(100))),
        };
    }
}
