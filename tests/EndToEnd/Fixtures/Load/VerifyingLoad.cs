using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

/// <summary>
/// Clients that keep running while a cluster changes: an idempotent producer, a transactional producer and a group of
/// two consumers. At the end, the load reports whether the brokers kept every acknowledged record.
/// </summary>
internal sealed class VerifyingLoad : IAsyncDisposable
{
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(90);

    private readonly CancellationTokenSource _stopProducers = new();
    private readonly CancellationTokenSource _stopConsumers = new();
    private readonly LoadLedger _ledger = new();
    private readonly ConcurrentDictionary<(int Partition, long Offset), string> _seen = new();
    private readonly Task[] _producers;
    private readonly Task _consuming;

    /// <param name="topic">A topic with <see cref="LoadProducers.Partitions"/> partitions.</param>
    public VerifyingLoad(ClientConfig client, string topic)
    {
        var producers = new LoadProducers(client, topic, _ledger);
        _producers =
        [
            producers.ProduceAsync(_stopProducers.Token),
            producers.ProduceTransactionsAsync(_stopProducers.Token),
        ];
        _consuming = Task.WhenAll(
            Enumerable
                .Range(0, 2)
                .Select(_ => new LoadConsumer(client, topic, _ledger, _seen).RunAsync(_stopConsumers.Token))
        );
    }

    /// <summary>Waits until both producers have received another acknowledgment. Throws if one has failed.</summary>
    public Task WaitForProgressAsync()
    {
        var before = CountAcknowledged();
        return Eventually.TrueAsync(
            async () =>
            {
                await Task.WhenAll(_producers.Where(producer => producer.IsFaulted));
                return _stopProducers.IsCancellationRequested
                    || CountAcknowledged().Zip(before).All(counts => counts.First > counts.Second);
            },
            "both producers to make progress"
        );
    }

    /// <summary>
    /// Stops the producers, and keeps consuming until every acknowledged record has arrived or the timeout expires.
    /// </summary>
    public async Task<LoadReport> StopAsync()
    {
        await _stopProducers.CancelAsync();
        await Task.WhenAll(_producers);
        var deadline = DateTimeOffset.UtcNow + DrainTimeout;
        while (CountMissing() > 0 && DateTimeOffset.UtcNow < deadline)
            await Task.Delay(200);
        await _stopConsumers.CancelAsync();
        await _consuming.WaitAsync(DrainTimeout);
        var values = _seen.Values.ToList();
        return new LoadReport(
            _ledger.Acknowledged.Count,
            CountMissing(),
            values.Count - values.Distinct(StringComparer.Ordinal).Count(),
            CountReordered(),
            _ledger.LongestStall,
            _ledger.Errors
        );
    }

    /// <summary>Reads the topic again, because the consumers cannot notice a loss of records that they have read.</summary>
    public async Task AssertStillStoredAsync(Kcat topic) =>
        Assert.Empty(_ledger.Acknowledged.Except(await topic.ReadAsync(_ledger.Acknowledged.Count)));

    public async ValueTask DisposeAsync()
    {
        await _stopProducers.CancelAsync();
        await _stopConsumers.CancelAsync();
        await Task.WhenAll([.. _producers, _consuming])
            .WaitAsync(DrainTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopProducers.Dispose();
        _stopConsumers.Dispose();
    }

    /// <summary>Returns the number of acknowledged records of each producer.</summary>
    private List<int> CountAcknowledged() =>
        [
            .. new[] { "steady", "transaction" }.Select(producer =>
                _ledger.Acknowledged.Count(record => record.StartsWith(producer, StringComparison.Ordinal))
            ),
        ];

    private int CountMissing() => _ledger.Acknowledged.Except(_seen.Values, StringComparer.Ordinal).Count();

    private int CountReordered() =>
        (
            from record in _seen
            let words = record.Value.Split(' ')
            group (record.Key.Offset, Number: int.Parse(words[1], CultureInfo.InvariantCulture)) by (
                record.Key.Partition,
                words[0]
            ) into written
            let numbers = written.OrderBy(entry => entry.Offset).Select(entry => entry.Number).ToList()
            select numbers.Zip(numbers.Skip(1)).Count(pair => pair.Second < pair.First)
        ).Sum();
}
