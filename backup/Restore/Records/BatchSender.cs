using System.Buffers;
using System.Runtime.ExceptionServices;
using System.Threading.Channels;
using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Records;
using BrokerView = GitOpsKafka.Core.Contracts.BrokerView;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>
/// Sends batches in the background, with at most one in flight for each partition, and checks the offset of each one.
/// It does not retry: after a failure, the caller finds the end offsets again, as it does after a crash. Not
/// thread-safe.
/// </summary>
internal sealed class BatchSender : IAsyncDisposable
{
    private const int Lanes = 4;
    private const int MaxRequestBytes = 2_000_000;

    /// <summary>Queued batches occupy whole units, up to 24 MiB in total.</summary>
    private const int UnitBytes = 8 << 10;
    private const int MaxUnits = 3072;

    private readonly ClusterClient _client;
    private readonly TimeProvider _time;
    private readonly Action _onProgress;
    private readonly CancellationTokenSource _stop;
    private readonly SemaphoreSlim _units = new(MaxUnits);
    private readonly Dictionary<TargetPartition, int> _laneOf = [];
    private readonly Channel<Delivery>[] _queues;
    private readonly Task _lanes;
    private Exception? _failure;

    /// <param name="onProgress">Called after each acknowledged request, on any thread.</param>
    public BatchSender(ClusterClient client, TimeProvider time, Action onProgress, CancellationToken cancellationToken)
    {
        _client = client;
        _time = time;
        _onProgress = onProgress;
        _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var options = new UnboundedChannelOptions { SingleReader = true, SingleWriter = true };
        _queues = [.. Enumerable.Range(0, Lanes).Select(_ => Channel.CreateUnbounded<Delivery>(options))];
        _lanes = Task.WhenAll(_queues.Select(queue => RunLaneAsync(queue.Reader)));
    }

    /// <summary>Queues the next batch of a partition, and waits if the queue is full. It disposes the batch.</summary>
    /// <exception cref="BackupException">An earlier batch failed.</exception>
    public async ValueTask EnqueueAsync(TargetPartition partition, RecordBatch batch)
    {
        var units = Math.Min((batch.Bytes.Length / UnitBytes) + 1, MaxUnits);
        try
        {
            for (var taken = 0; taken < units; taken++)
                await _units.WaitAsync(_stop.Token);
        }
        catch (OperationCanceledException)
        {
            ThrowIfFailed();
            throw;
        }

        if (!_laneOf.TryGetValue(partition, out var lane))
            _laneOf[partition] = lane = _laneOf.Count % Lanes;
        _queues[lane].Writer.TryWrite(new Delivery(partition, batch, units));
    }

    /// <summary>Waits until all batches are acknowledged.</summary>
    /// <exception cref="BackupException">A batch failed.</exception>
    public async Task CompleteAsync()
    {
        foreach (var queue in _queues)
            queue.Writer.TryComplete();
        await _lanes.WaitAsync(CancellationToken.None);
        ThrowIfFailed();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _lanes.WaitAsync(CancellationToken.None);
        _stop.Dispose();
        _units.Dispose();
    }

    /// <summary>Removes the first batch of each partition, up to the size of a request.</summary>
    private static List<Delivery> TakeNext(List<Delivery> pending)
    {
        var taken = new Dictionary<TargetPartition, Delivery>();
        var bytes = 0L;
        foreach (var delivery in pending)
        {
            if (taken.ContainsKey(delivery.Partition))
                continue;
            bytes += delivery.Batch.Bytes.Length;
            if (taken.Count > 0 && bytes > MaxRequestBytes)
                break;
            taken[delivery.Partition] = delivery;
        }

        pending.RemoveAll(delivery => ReferenceEquals(taken.GetValueOrDefault(delivery.Partition), delivery));
        return [.. taken.Values];
    }

    private static void Acknowledge(Delivery delivery, ProduceResponse response)
    {
        var (partition, batch, _) = delivery;
        if (!response.Partitions.TryGetValue(partition.Id, out var result))
            throw RestoreErrors.Temporary($"write to {partition.Id}: the response has no result");
        if (result.Error.IsError)
            throw ToException(partition.Id, result.Error);
        var expected = partition.BaseOffset + batch.FirstOrdinal;
        if (result.BaseOffset != expected)
        {
            throw RestoreErrors.ForeignWrite(
                partition.Id,
                $"the record for offset {expected} was stored at offset {result.BaseOffset}"
            );
        }

        partition.Written = batch.FirstOrdinal + batch.Count;
    }

    private static BackupException ToException(PartitionId partition, Error error)
    {
        var operation = $"write to partition {partition.Number} of topic {partition.Topic}";
        const string CheckTopic = "Check the configuration of the topic and of the brokers, and run the restore again.";
        return error.Code switch
        {
            ErrorCode.TopicAuthorizationFailed => RestoreErrors.Rejected(
                operation,
                error,
                "Only super users can bypass the fence. Connect as a super user, or pass --no-fence."
            ),
            ErrorCode.MsgSizeTooLarge
            or ErrorCode.RecordListTooLarge
            or ErrorCode.InvalidRecord
            or ErrorCode.InvalidTimestamp
            or ErrorCode.UnsupportedForMessageFormat => RestoreErrors.Rejected(operation, error, CheckTopic),
            _ => RestoreErrors.FromKafka(operation, error, CheckTopic),
        };
    }

    private async Task RunLaneAsync(ChannelReader<Delivery> queue)
    {
        var pending = new List<Delivery>();
        try
        {
            while (pending.Count > 0 || await queue.WaitToReadAsync(_stop.Token))
            {
                while (queue.TryRead(out var delivery))
                    pending.Add(delivery);
                var byLeader = TakeNext(pending).GroupBy(delivery => delivery.Partition.Live.Leader);
                await Task.WhenAll(byLeader.Select(deliveries => SendAsync(deliveries.Key, [.. deliveries])));
            }
        }
        catch (Exception failure)
        {
            // The first failure stops the other lanes, and the caller receives it.
            Interlocked.CompareExchange(ref _failure, failure, null);
            await _stop.CancelAsync();
        }
    }

    private async Task SendAsync(BrokerView? leader, List<Delivery> deliveries)
    {
        if (leader is null)
            throw RestoreErrors.Temporary($"write to {deliveries[0].Partition.Id}: the partition has no leader");
        var batches = deliveries.ConvertAll(delivery => delivery.Batch);
        var buffer = ProduceMessage.RentBuffer(batches);
        var response = await _client.SendAsync(leader, ProduceMessage.Create(batches, buffer), _stop.Token);
        ArrayPool<byte>.Shared.Return(buffer);
        foreach (var delivery in deliveries)
        {
            Acknowledge(delivery, response);
            delivery.Batch.Dispose();
            _units.Release(delivery.Units);
        }

        _onProgress();
        if (response.Throttle > TimeSpan.Zero)
            await Task.Delay(response.Throttle, _time, _stop.Token);
    }

    private void ThrowIfFailed()
    {
        if (Volatile.Read(ref _failure) is { } failure)
            ExceptionDispatchInfo.Throw(failure);
    }

    private sealed record Delivery(TargetPartition Partition, RecordBatch Batch, int Units);
}
