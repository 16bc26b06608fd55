using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Writes unique records to a plain topic and to a transactional topic until it is stopped. It aborts every third
/// transaction, and stops by itself after <see cref="MaxRounds"/> rounds.
/// </summary>
internal sealed class MixedLoad : IAsyncDisposable
{
    public const string PlainTopic = "orders";
    public const string TransactionalTopic = "payments";
    public const int Partitions = 3;

    private const int RecordsPerRound = 60;
    private const int MaxRounds = 20_000;

    private readonly CancellationTokenSource _stop = new();
    private readonly Task _writing;

    private MixedLoad(SourceKafka kafka) => _writing = Task.Run(() => WriteAsync(kafka));

    public static async Task<MixedLoad> StartAsync(SourceKafka kafka)
    {
        await kafka.CreateTopicAsync(PlainTopic, Partitions);
        await kafka.CreateTopicAsync(TransactionalTopic, Partitions);
        return new MixedLoad(kafka);
    }

    /// <summary>Finishes the current round, and throws if a write failed.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
#pragma warning disable VSTHRD003 // This class started the task.
        await _writing;
#pragma warning restore VSTHRD003
        _stop.Dispose();
    }

    private async Task WriteAsync(SourceKafka kafka)
    {
        using var plain = kafka.CreateProducer();
        using var transactional = kafka.CreateTransactionalProducer("checkout");
        for (var round = 0; round < MaxRounds && !_stop.IsCancellationRequested; round++)
        {
            transactional.BeginTransaction();
            await Task.WhenAll(
                ProduceAsync(plain, PlainTopic, round),
                ProduceAsync(transactional, TransactionalTopic, round)
            );
            if (round % 3 == 2)
                transactional.AbortTransaction(SourceKafka.Timeout);
            else
                transactional.CommitTransaction(SourceKafka.Timeout);
            await Task.Delay(TimeSpan.FromMilliseconds(50));
        }
    }

    private static async Task ProduceAsync(IProducer<byte[]?, byte[]?> producer, string topic, int round) =>
        await Task.WhenAll(
            Enumerable
                .Range(0, RecordsPerRound)
                .Select(index =>
                    producer.ProduceAsync(
                        new TopicPartition(topic, index % Partitions),
                        new Message<byte[]?, byte[]?>
                        {
                            Key = Encoding.UTF8.GetBytes($"{round}-{index}"),
                            Value = Encoding.UTF8.GetBytes($"{Guid.NewGuid()}".PadRight(300, '.')),
                            Headers = [new Header("trace", [1]), new Header("trace", null)],
                        }
                    )
                )
        );
}
