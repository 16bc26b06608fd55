using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

/// <summary>
/// Produces numbered records, such as <c>steady 17</c>, until canceled. Each partition receives its numbers in
/// ascending order.
/// </summary>
internal sealed class LoadProducers(ClientConfig client, string topic, LoadLedger ledger)
{
    public const int Partitions = 3;

    /// <summary>Each batch costs dozens of requests, and all nodes share the CPUs of one machine.</summary>
    private static readonly TimeSpan BatchInterval = TimeSpan.FromMilliseconds(300);

    /// <summary>Runs an idempotent producer with acks=all that sends one record to each partition at a time.</summary>
    public async Task ProduceAsync(CancellationToken cancellationToken)
    {
        using var producer = BuildProducer(new ProducerConfig(client.Copy()) { EnableIdempotence = true });
        for (var number = 0; !cancellationToken.IsCancellationRequested; number += Partitions)
        {
            await ProduceAndRecordAsync(
                "steady",
                () =>
                    Task.WhenAll(
                        BatchOf("steady", number).Select(message => producer.ProduceAsync(message.To, message.Message))
                    ),
                number
            );
            await Task.Delay(BatchInterval, CancellationToken.None);
        }
    }

    /// <summary>Runs a transactional producer that sends one record to each partition per transaction.</summary>
    public async Task ProduceTransactionsAsync(CancellationToken cancellationToken)
    {
        // By default, brokers abort a transaction that stalls for a minute and fence its producer, so raise that
        // timeout. Requests would then wait just as long, so they get their own timeout.
        using var producer = BuildProducer(
            new ProducerConfig(client.Copy())
            {
                TransactionalId = $"{topic}-load",
                TransactionTimeoutMs = 300_000,
                SocketTimeoutMs = 60_000,
            }
        );
        await RunOnDedicatedThreadAsync(() => producer.InitTransactions(TimeSpan.FromSeconds(60)));
        for (var number = 0; !cancellationToken.IsCancellationRequested; number += Partitions)
        {
            await ProduceAndRecordAsync("transaction", () => CommitAsync(producer, number), number);
            await Task.Delay(BatchInterval, CancellationToken.None);
        }
    }

    private async Task CommitAsync(IProducer<Null, string> producer, int number)
    {
        producer.BeginTransaction();
        try
        {
            await Task.WhenAll(
                BatchOf("transaction", number).Select(message => producer.ProduceAsync(message.To, message.Message))
            );
            await RunOnDedicatedThreadAsync(producer.CommitTransaction);
        }
        catch (KafkaException)
        {
            // The next transaction cannot begin until this one is aborted.
            await RunOnDedicatedThreadAsync(producer.AbortTransaction);
            throw;
        }
    }

    private async Task ProduceAndRecordAsync(string producerName, Func<Task> write, int number)
    {
        try
        {
            await write();
            ledger.Acknowledge(producerName, BatchOf(producerName, number).Select(next => next.Message.Value));
        }
        catch (KafkaException failure)
        {
            ledger.RecordError(producerName, failure);
        }
    }

    private IEnumerable<(TopicPartition To, Message<Null, string> Message)> BatchOf(string producerName, int number) =>
        Enumerable
            .Range(number, Partitions)
            .Select(next =>
                (
                    new TopicPartition(topic, next % Partitions),
                    new Message<Null, string>
                    {
                        Value = string.Create(CultureInfo.InvariantCulture, $"{producerName} {next}"),
                    }
                )
            );

    private IProducer<Null, string> BuildProducer(ProducerConfig config)
    {
        (config.Acks, config.LingerMs) = (Acks.All, 0);
        // Ignore connection errors. When a broker stops, the client either finds another broker or fails the call.
        return new ProducerBuilder<Null, string>(config)
            .SetErrorHandler((_, _) => { })
            .SetLogHandler((_, _) => { })
            .Build();
    }

    /// <summary>Runs a transaction call on a dedicated thread, because these calls block.</summary>
    private static Task RunOnDedicatedThreadAsync(Action call) =>
        Task.Factory.StartNew(call, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
