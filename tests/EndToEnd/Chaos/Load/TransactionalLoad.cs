using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Load;

/// <summary>
/// A librdkafka producer that runs about four transactions per second over TLS and SCRAM, and aborts every fifth. Like
/// an application that follows the manual, it restarts when its Secret changes. It also restarts after every error,
/// which makes Kafka complete or abort the open transaction. Thread-safe.
/// </summary>
internal sealed class TransactionalLoad : IAsyncDisposable
{
    public const int Partitions = 3;

    private const int AbortEvery = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan NotableStall = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan ReadTimeout = TimeSpan.FromMinutes(2);

    private readonly CancellationTokenSource _stop = new();
    private readonly string _bootstrap;
    private readonly Func<ClientCredentials> _getCredentials;
    private readonly Timeline _timeline;
    private readonly Task _producing;
    private volatile bool _isRestartRequested;
    private volatile string _lastClientError = "none";

    /// <param name="getCredentials">Returns the latest known contents of the Secret, without blocking.</param>
    public TransactionalLoad(string bootstrap, Func<ClientCredentials> getCredentials, Timeline timeline)
    {
        (_bootstrap, _getCredentials, _timeline) = (bootstrap, getCredentials, timeline);
        _producing = RunOnDedicatedThreadAsync(Produce);
    }

    public TransactionLedger Ledger { get; } = new();

    /// <summary>Waits until a new producer, which must authenticate again, has committed a transaction.</summary>
    public async Task WaitForNewProducerAsync()
    {
        _isRestartRequested = true;
        await WaitAsync(() => !_isRestartRequested);
        var before = Ledger.Count(TransactionOutcome.Committed);
        await WaitAsync(() => Ledger.Count(TransactionOutcome.Committed) > before);

        Task WaitAsync(Func<bool> condition) =>
            Eventually.TrueAsync(
                async () =>
                {
                    if (_producing.IsFaulted)
                        await _producing;
                    return condition();
                },
                "a new producer to commit with the credentials in the Secret",
                TimeSpan.FromMinutes(3)
            );
    }

    /// <summary>
    /// Stops the producer and reads the topic from its beginning. A consumer that ran alongside the producer would not
    /// notice that records disappear after it has read them.
    /// </summary>
    /// <returns>The violations of Kafka's guarantees.</returns>
    public async Task<List<string>> StopAndVerifyAsync()
    {
        await _stop.CancelAsync();
        await _producing;
        return await VerifyAsync(DesiredPlatform.LoadTopic);
    }

    /// <summary>Compares the topic of the load, or a copy of it, with the transactions of the stopped producer.</summary>
    public async Task<List<string>> VerifyAsync(string topic)
    {
        var partitions = Enumerable.Range(0, Partitions).Select(_ => new List<int>()).ToList();
        await RunOnDedicatedThreadAsync(() => Read(topic, partitions));
        return Ledger.FindViolations(partitions);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        // StopAndVerifyAsync reports a failure of the producer.
        await _producing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private void Produce()
    {
        while (!_stop.IsCancellationRequested)
        {
            _isRestartRequested = false;
            var credentials = _getCredentials();
            using var producer = BuildProducer(credentials);
            try
            {
                producer.InitTransactions(CallTimeout);
                while (!_stop.Token.WaitHandle.WaitOne(Interval) && !_isRestartRequested)
                {
                    if (_getCredentials() != credentials)
                    {
                        _timeline.Add("load", $"the Secret has changed, and names the user {_getCredentials()}");
                        break;
                    }

                    RunTransaction(producer);
                }
            }
            catch (KafkaException failure)
            {
                _timeline.Add("load", $"{failure.Message} (last connection error: {_lastClientError})");
                _stop.Token.WaitHandle.WaitOne(TimeSpan.FromSeconds(1));
            }
        }
    }

    private void RunTransaction(IProducer<Null, string> producer)
    {
        var number = Ledger.NextNumber;
        var outcome = TransactionOutcome.Aborted;
        try
        {
            producer.BeginTransaction();
            for (var partition = 0; partition < Partitions; partition++)
            {
                producer.Produce(
                    new TopicPartition(DesiredPlatform.LoadTopic, partition),
                    new Message<Null, string> { Value = number.ToString(CultureInfo.InvariantCulture) }
                );
            }

            if (number % AbortEvery == AbortEvery - 1)
            {
                // An abort discards unsent records, which would leave nothing for consumers to skip.
                producer.Flush(CallTimeout);
                producer.AbortTransaction(CallTimeout);
                return;
            }

            outcome = TransactionOutcome.Unknown;
            producer.CommitTransaction(CallTimeout);
            outcome = TransactionOutcome.Committed;
        }
        finally
        {
            var stall = Ledger.Record(outcome, DateTimeOffset.UtcNow);
            if (stall > NotableStall)
                _timeline.Add("load", $"committed again after {Timeline.Format(stall)}");
        }
    }

    /// <summary>
    /// Reads each partition to its end. The markers of the last commit are written asynchronously, so the method keeps
    /// reading for a while if the result is incomplete.
    /// </summary>
    private void Read(string topic, List<List<int>> partitions)
    {
        var config = new ConsumerConfig(_getCredentials().Configure(_bootstrap))
        {
            GroupId = "verification",
            EnableAutoCommit = false,
            EnablePartitionEof = true,
            IsolationLevel = IsolationLevel.ReadCommitted,
        };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).SetLogHandler((_, _) => { }).Build();
        consumer.Assign(
            Enumerable
                .Range(0, Partitions)
                .Select(partition => new TopicPartitionOffset(topic, partition, Offset.Beginning))
        );
        var finished = new HashSet<int>();
        for (var started = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(started) < ReadTimeout; )
        {
            var result = consumer.Consume(TimeSpan.FromSeconds(1));
            if (result is { IsPartitionEOF: true })
                finished.Add(result.Partition.Value);
            else if (result is not null)
                partitions[result.Partition.Value].Add(int.Parse(result.Message.Value, CultureInfo.InvariantCulture));
            else if (finished.Count == Partitions && Ledger.FindViolations(partitions).Count == 0)
                return;
        }
    }

    private IProducer<Null, string> BuildProducer(ClientCredentials credentials)
    {
        var config = new ProducerConfig(credentials.Configure(_bootstrap))
        {
            TransactionalId = DesiredPlatform.User,
            Acks = Acks.All,
            LingerMs = 0,
            RequestTimeoutMs = 5000,
            SocketTimeoutMs = 10_000,
        };
        return new ProducerBuilder<Null, string>(config)
            .SetErrorHandler((_, error) => _lastClientError = error.Reason)
            .SetLogHandler((_, _) => { })
            .Build();
    }

    /// <summary>Runs librdkafka's calls on their own thread, because they block.</summary>
    private static Task RunOnDedicatedThreadAsync(Action action) =>
        Task.Factory.StartNew(action, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
