using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>An application that commits its outputs and its input offset in one transaction. Not thread-safe.</summary>
internal sealed class ModelProcessor(
    SourceKafka kafka,
    string group,
    ModelPartition input,
    CompressionType codec,
    HistoryLog log
) : IDisposable
{
    private IConsumerGroupMetadata? _metadata;
    private ModelProducer _producer = null!;
    private bool? _isAfterFailover;
    private ModelTransaction? _open;

    public string Group => group;

    public ModelPartition Input => input;

    public List<ModelTransaction> Committed { get; } = [];

    public bool IsOpen => _open is not null;

    /// <summary>Creates the producer on first use, and again after a failover.</summary>
    public Task ConnectAsync(bool isAfterFailover) =>
        ClientCalls.BlockAsync(() =>
        {
            if (_isAfterFailover == isAfterFailover)
                return;
            _isAfterFailover = isAfterFailover;
            ReplaceProducer();
        });

    /// <summary>Processes the next stable inputs, if there are any, and leaves the transaction open.</summary>
    public async Task BeginAsync(IEnumerable<ModelPartition> outputs, int maxInputs, Random random)
    {
        var position = Committed.LastOrDefault()?.NextOffset ?? 0;
        var first = Math.Max(position, input.HighestLogStartAt(DateTimeOffset.MaxValue));
        var inputs = input
            .Records.TakeWhile(record => record.Transaction is not { IsCommitted: null })
            .Where(record => record.IsCommitted && record.Offset >= first)
            .Take(maxInputs)
            .ToList();
        _open = new ModelTransaction(inputs, inputs.Count == 0 ? position : inputs[^1].Offset + 1);
        TopicPartitionOffset[] offsets = [new(input.Id, _open.NextOffset)];
        _producer.Client.BeginTransaction();
        try
        {
            foreach (var output in outputs)
                await _producer.WriteAsync(output, maxInputs, random, _open);
            await ClientCalls.BlockAsync(() =>
                _producer.Client.SendOffsetsToTransaction(offsets, _metadata, ClientCalls.Timeout)
            );
        }
        catch (KafkaException failure) when (!failure.Error.IsFatal)
        {
            log.Write($"{group} must abort: {failure.Message}");
            await EndAsync(commit: false);
        }
    }

    /// <summary>Ends the open transaction, if there is one.</summary>
    /// <returns>Whether a transaction was committed.</returns>
    public async Task<bool> EndAsync(bool commit)
    {
        if (_open is not { } transaction)
            return false;
        try
        {
            Action<TimeSpan> end = commit ? _producer.Client.CommitTransaction : _producer.Client.AbortTransaction;
            await ClientCalls.BlockAsync(() => end(ClientCalls.Timeout));
        }
        catch (KafkaTxnRequiresAbortException failure) when (commit)
        {
            log.Write($"{group} must abort: {failure.Message}");
            return await EndAsync(commit: false);
        }
        catch (KafkaException failure) when (!commit && failure.Error.IsFatal)
        {
            // A new leader can reject the producer's sequence number, after which librdkafka cannot even abort.
            log.Write($"{group} must restart: {failure.Message}");
            await ClientCalls.BlockAsync(ReplaceProducer);
        }

        _open = null;
        transaction.IsCommitted = commit;
        if (commit)
            Committed.Add(transaction);
        log.Write($"{group} {(commit ? "committed" : "aborted")} offset {transaction.NextOffset} of {input}");
        log.Count(commit ? HistoryEvent.CommittedTransaction : HistoryEvent.AbortedTransaction);
        return commit;
    }

    public void Dispose() => _producer?.Dispose();

    /// <summary>Kafka aborts the open transaction of the previous producer.</summary>
    private void ReplaceProducer()
    {
        _producer?.Dispose();
        _producer = new ModelProducer(kafka, codec, log, group);
        using var consumer = kafka.CreateConsumer(new ConsumerConfig { GroupId = group });
        _metadata = consumer.ConsumerGroupMetadata;
        _producer.Client.InitTransactions(ClientCalls.Timeout);
    }
}
