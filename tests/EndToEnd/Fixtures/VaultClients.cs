using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// The applications of the <c>vault</c> cluster. Their configuration never changes, and the producer and the consumer
/// that run in the background are restarted only if librdkafka reports <see cref="StaleEpochMessage"/>. Thread-safe.
/// </summary>
internal sealed class VaultClients(string bootstrapServers, string caPem, string password) : IAsyncDisposable
{
    private const string Topic = VaultManifests.TopicName;

    /// <summary>
    /// librdkafka keeps the leader epoch of a deleted topic, and ignores the lower one of its successor. A client that
    /// saw the old broker shut down then has no leader until it restarts (confluentinc/librdkafka#4898).
    /// </summary>
    private const string StaleEpochMessage = "ignoring outdated metadata update";

    private const int MaxLogLines = 300;

    private static readonly TimeSpan ReadTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentQueue<string> _consumerLog = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentBag<Task> _running = [];
    private int _sent;

    /// <summary>The records of the background producer that the broker has acknowledged, in order.</summary>
    public ConcurrentQueue<(string Value, DateTimeOffset At)> Acknowledged { get; } = [];

    /// <summary>The error of each record of the background producer that failed.</summary>
    public ConcurrentQueue<ErrorCode> WriteErrors { get; } = [];

    /// <summary>The error of each failed poll or commit of the background consumer.</summary>
    public ConcurrentQueue<ErrorCode> ReadErrors { get; } = [];

    /// <summary>The records that the background consumer has received, in order.</summary>
    public ConcurrentQueue<string> Received { get; } = [];

    /// <summary>The last lines that librdkafka has logged for the background consumer, which never reports a stall.</summary>
    public string ConsumerLog => string.Join('\n', _consumerLog);

    /// <summary>Starts a producer that sends one new record after another, whether or not the last one failed.</summary>
    public void StartProducer() => _running.Add(ProduceAsync());

    /// <summary>Starts a consumer that commits each record before it counts as received.</summary>
    public void StartConsumer() =>
        _running.Add(
            Task.Factory.StartNew(
                Consume,
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
        );

    public async Task WriteAsync(IEnumerable<string> values)
    {
        using var producer = CreateProducer(ReadTimeout);
        await Task.WhenAll(values.Select(value => producer.ProduceAsync(Topic, ToMessage(value))));
    }

    /// <summary>Reads the next records of a group, and commits its position after them.</summary>
    public List<string> ReadNext(string group, int count, string topic = Topic)
    {
        using var consumer = CreateConsumer(group);
        consumer.Subscribe(topic);
        var values = Enumerable.Range(0, count).Select(_ => Next(consumer).Message.Value).ToList();
        consumer.Commit();
        consumer.Close();
        return values;
    }

    /// <summary>Reads the committed records of a topic from its beginning to its current end.</summary>
    public List<string> ReadAll(string topic = Topic)
    {
        using var consumer = CreateConsumer("reader", reportsEnd: true);
        consumer.Assign(new TopicPartitionOffset(topic, 0, Offset.Beginning));
        var values = new List<string>();
        while (Next(consumer) is { IsPartitionEOF: false } result)
            values.Add(result.Message.Value);
        return values;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running);
        _stop.Dispose();
    }

    private static Message<Null, string> ToMessage(string value) => new() { Value = value };

    private static ConsumeResult<Ignore, string> Next(IConsumer<Ignore, string> consumer) =>
        consumer.Consume(ReadTimeout) ?? throw new TimeoutException($"Received no record within {ReadTimeout}.");

    private static void CancelOnStaleEpoch(CancellationTokenSource? run, LogMessage log)
    {
        if (log.Message.Contains(StaleEpochMessage, StringComparison.Ordinal))
            run?.Cancel();
    }

    private async Task ProduceAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            using var run = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
            using var producer = CreateProducer(TimeSpan.FromSeconds(2), run);
            await ProduceAsync(producer, run.Token);
        }
    }

    private async Task ProduceAsync(IProducer<Null, string> producer, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            var value = $"steady {_sent++}";
            try
            {
                await producer.ProduceAsync(Topic, ToMessage(value), CancellationToken.None);
                Acknowledged.Enqueue((value, DateTimeOffset.UtcNow));
            }
            catch (KafkaException failure)
            {
                WriteErrors.Enqueue(failure.Error.Code);
            }

            await Task.Delay(Pause, CancellationToken.None);
        }
    }

    private void Consume()
    {
        while (!_stop.IsCancellationRequested)
        {
            using var run = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
            using var consumer = CreateConsumer("steady", run: run);
            Consume(consumer, run.Token);
        }
    }

    private void Consume(IConsumer<Ignore, string> consumer, CancellationToken stop)
    {
        consumer.Subscribe(Topic);
        while (!stop.IsCancellationRequested)
        {
            ConsumeResult<Ignore, string>? result = null;
            try
            {
                result = consumer.Consume(Pause);
                if (result is not null)
                    consumer.Commit(result);
            }
            catch (KafkaException failure) when (!failure.Error.IsFatal)
            {
                // The topic is missing or fenced, or the cluster is gone. An application would keep polling too.
                ReadErrors.Enqueue(failure.Error.Code);
                Thread.Sleep(Pause);
            }

            if (result is not null)
                Received.Enqueue(result.Message.Value);
        }
    }

    private IProducer<Null, string> CreateProducer(TimeSpan timeout, CancellationTokenSource? run = null)
    {
        var config = new ProducerConfig(Connection())
        {
            Acks = Acks.All,
            MessageTimeoutMs = (int)timeout.TotalMilliseconds,
            Debug = "topic",
        };
        return new ProducerBuilder<Null, string>(config)
            .SetLogHandler((_, log) => CancelOnStaleEpoch(run, log))
            .Build();
    }

    private IConsumer<Ignore, string> CreateConsumer(
        string group,
        bool reportsEnd = false,
        CancellationTokenSource? run = null
    )
    {
        var config = new ConsumerConfig(Connection())
        {
            GroupId = $"teller-{group}",
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
            EnablePartitionEof = reportsEnd,
            FetchWaitMaxMs = reportsEnd ? 10 : null,
            Debug = run is null ? null : "topic,broker,cgrp",
        };
        return new ConsumerBuilder<Ignore, string>(config).SetLogHandler((_, log) => Observe(run, log)).Build();
    }

    private void Observe(CancellationTokenSource? run, LogMessage log)
    {
        if (run is null)
            return;
        _consumerLog.Enqueue($"{DateTimeOffset.UtcNow:T} {log.Facility} {log.Message}");
        if (_consumerLog.Count > MaxLogLines)
            _consumerLog.TryDequeue(out _);
        CancelOnStaleEpoch(run, log);
    }

    public ClientConfig Connection() =>
        new()
        {
            BootstrapServers = bootstrapServers,
            SecurityProtocol = SecurityProtocol.SaslSsl,
            SslCaPem = caPem,
            // The rebuilt broker may run on another node, whose address its certificate then names. The CA is verified.
            SslEndpointIdentificationAlgorithm = SslEndpointIdentificationAlgorithm.None,
            SaslMechanism = SaslMechanism.ScramSha512,
            SaslUsername = "teller",
            SaslPassword = password,
            TopicMetadataRefreshIntervalMs = 1000,
            ReconnectBackoffMaxMs = 1000,
        };
}
