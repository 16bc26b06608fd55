using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

/// <summary>A consumer group member that reads committed records and commits its offsets.</summary>
/// <param name="seen">
/// The consumed values by partition and offset, so that a record that is read again after a rebalance counts once.
/// </param>
internal sealed class LoadConsumer(
    ClientConfig client,
    string topic,
    LoadLedger ledger,
    ConcurrentDictionary<(int Partition, long Offset), string> seen
)
{
    /// <summary>Consumes until canceled. It uses a dedicated thread because the consumer blocks.</summary>
    public Task RunAsync(CancellationToken cancellationToken) =>
        Task.Factory.StartNew(
            () => Consume(cancellationToken),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    private void Consume(CancellationToken cancellationToken)
    {
        var config = new ConsumerConfig(client.Copy())
        {
            GroupId = $"{topic}-load",
            AutoOffsetReset = AutoOffsetReset.Earliest,
            IsolationLevel = IsolationLevel.ReadCommitted,
            PartitionAssignmentStrategy = PartitionAssignmentStrategy.CooperativeSticky,
        };
        // The consumer is only disposed, because Close can block forever after its coordinator has restarted.
        using var consumer = new ConsumerBuilder<Ignore, string>(config)
            .SetErrorHandler((_, _) => { })
            .SetLogHandler((_, _) => { })
            .Build();
        consumer.Subscribe(topic);
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                if (consumer.Consume(TimeSpan.FromMilliseconds(200)) is { Message: { } message } result)
                    seen[(result.Partition.Value, result.Offset.Value)] = message.Value;
            }
            catch (ConsumeException failure)
            {
                ledger.RecordError("reader", failure);
            }
        }
    }
}
