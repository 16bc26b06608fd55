using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

/// <summary>
/// A producer and a consumer group that can each be stopped and started on another cluster. It records every
/// acknowledged record and every delivery.
/// </summary>
internal sealed class MovingApplication(string topic, int partitions) : IAsyncDisposable
{
    /// <summary>The producer sends this many records every 100 ms.</summary>
    private const int BatchSize = 30;

    private readonly ConcurrentDictionary<int, int> _deliveries = new();
    private Client? _producer;
    private Client? _consumer;
    private int _acknowledged;

    /// <summary>The records are numbered from 0 to this count, exclusive.</summary>
    public int Acknowledged => Volatile.Read(ref _acknowledged);

    public int Consumed => _deliveries.Count;

    public int Missing => Enumerable.Range(0, Acknowledged).Count(number => !_deliveries.ContainsKey(number));

    public int Duplicates => _deliveries.Values.Sum(count => count - 1);

    public void StartProducer(ClientConfig cluster) => _producer = new Client(stop => ProduceAsync(cluster, stop));

    /// <summary>Starts the only member of the group <c>billing</c>.</summary>
    public void StartConsumer(ClientConfig cluster, AutoOffsetReset reset) =>
        _consumer = new Client(stop =>
            Task.Factory.StartNew(
                () => Consume(cluster, reset, stop),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
        );

    public Task StopProducerAsync() => StopAsync(Interlocked.Exchange(ref _producer, null));

    /// <summary>Stops the consumer, which commits its position.</summary>
    public Task StopConsumerAsync() => StopAsync(Interlocked.Exchange(ref _consumer, null));

    public async ValueTask DisposeAsync() => await Task.WhenAll(StopProducerAsync(), StopConsumerAsync());

    private static async Task StopAsync(Client? client)
    {
        if (client is not null)
            await client.DisposeAsync();
    }

    private async Task ProduceAsync(ClientConfig cluster, CancellationToken stop)
    {
        var config = new ProducerConfig(cluster.ToDictionary()) { EnableIdempotence = true };
        using var producer = new ProducerBuilder<Null, int>(config).SetLogHandler((_, _) => { }).Build();
        while (!stop.IsCancellationRequested)
        {
            var sends = Enumerable
                .Range(Acknowledged, BatchSize)
                .Select(number =>
                    producer.ProduceAsync(
                        new TopicPartition(topic, number % partitions),
                        new Message<Null, int> { Value = number },
                        CancellationToken.None
                    )
                );
            await Task.WhenAll(sends);
            Interlocked.Add(ref _acknowledged, BatchSize);
            await Task.Delay(100, CancellationToken.None);
        }
    }

    private void Consume(ClientConfig cluster, AutoOffsetReset reset, CancellationToken stop)
    {
        var config = new ConsumerConfig(cluster.ToDictionary()) { GroupId = "billing", AutoOffsetReset = reset };
        using var consumer = new ConsumerBuilder<Ignore, int>(config).SetLogHandler((_, _) => { }).Build();
        consumer.Subscribe(topic);
        while (!stop.IsCancellationRequested)
        {
            if (consumer.Consume(TimeSpan.FromMilliseconds(200)) is { Message: { } message })
                _deliveries.AddOrUpdate(message.Value, 1, (_, count) => count + 1);
        }

        consumer.Close();
    }

    private sealed class Client : IAsyncDisposable
    {
        /// <summary>The load ends by itself if the test hangs.</summary>
        private readonly CancellationTokenSource _stop = new(TimeSpan.FromMinutes(20));
        private readonly Task _running;

        public Client(Func<CancellationToken, Task> run) => _running = run(_stop.Token);

        public async ValueTask DisposeAsync()
        {
            await _stop.CancelAsync();
            await _running;
            _stop.Dispose();
        }
    }
}
