using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Load;

/// <summary>
/// A librdkafka consumer group that follows the <see cref="TransactionalLoad"/>. Its member restarts after each error
/// and when its Secret changes, and then continues from the offsets that Kafka has stored. Thread-safe.
/// </summary>
internal sealed class GroupLoad : IAsyncDisposable
{
    private const int RecordsPerCommit = 20;

    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromMinutes(2);

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<(int Partition, long Offset), int> _seen = new();
    private readonly Dictionary<int, long> _committed = [];
    private readonly string _bootstrap;
    private readonly Func<ClientCredentials> _getCredentials;
    private readonly Timeline _timeline;
    private readonly Task _consuming;
    private int _repeated;

    public GroupLoad(string bootstrap, Func<ClientCredentials> getCredentials, Timeline timeline)
    {
        (_bootstrap, _getCredentials, _timeline) = (bootstrap, getCredentials, timeline);
        _consuming = Task.Factory.StartNew(Run, default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    /// <summary>Waits until the group has caught up with the stopped producer, and returns the violations.</summary>
    public async Task<IEnumerable<string>> StopAndVerifyAsync(TransactionLedger ledger)
    {
        var started = Stopwatch.GetTimestamp();
        while (ledger.FindViolations(Partitions()).Count > 0 && Stopwatch.GetElapsedTime(started) < CatchUpTimeout)
            await Task.Delay(TimeSpan.FromSeconds(1));
        await _stop.CancelAsync();
        await _consuming;
        var violations = ledger.FindViolations(Partitions());
        if (_repeated > 0)
            violations.Add($"{_repeated} records arrived again after their offsets were committed");
        if (_committed.Count == 0)
            violations.Add("no offset was ever committed");
        return violations.Select(violation => $"the consumer group: {violation}");
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        // StopAndVerifyAsync reports a failure of the consumer.
        await _consuming.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private List<List<int>> Partitions()
    {
        var numbers = _seen
            .ToArray()
            .OrderBy(record => record.Key)
            .ToLookup(record => record.Key.Partition, record => record.Value);
        return [.. Enumerable.Range(0, TransactionalLoad.Partitions).Select(partition => numbers[partition].ToList())];
    }

    private void Run()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                Consume(_getCredentials());
            }
            catch (KafkaException failure)
            {
                _timeline.Add("group", failure.Message);
                _stop.Token.WaitHandle.WaitOne(TimeSpan.FromSeconds(1));
            }
        }
    }

    private void Consume(ClientCredentials credentials)
    {
        var config = new ConsumerConfig(credentials.Configure(_bootstrap))
        {
            GroupId = DesiredPlatform.User,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
            IsolationLevel = IsolationLevel.ReadCommitted,
            SessionTimeoutMs = 10_000,
            SocketTimeoutMs = 10_000,
        };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).SetLogHandler((_, _) => { }).Build();
        consumer.Subscribe(DesiredPlatform.LoadTopic);
        while (!_stop.IsCancellationRequested && _getCredentials() == credentials)
        {
            if (consumer.Consume(TimeSpan.FromMilliseconds(500)) is not { } record)
                continue;
            if (record.Offset.Value < _committed.GetValueOrDefault(record.Partition.Value))
                _repeated++;
            _seen[(record.Partition.Value, record.Offset.Value)] = int.Parse(
                record.Message.Value,
                CultureInfo.InvariantCulture
            );
            if (_seen.Count % RecordsPerCommit != 0)
                continue;
            consumer.Commit(record);
            _committed[record.Partition.Value] = record.Offset.Value + 1;
        }
    }
}
