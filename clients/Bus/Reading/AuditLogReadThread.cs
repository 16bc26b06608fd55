using System.Threading.Channels;
using Confluent.Kafka;

namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>
/// Performs one read of the audit log. It uses a dedicated thread because <c>Consume</c> blocks, and stays at most
/// <see cref="MaxReadAhead"/> records ahead of the caller.
/// </summary>
/// <param name="maxConsumers">
/// The maximum number of open consumers. With more than one, the partitions are merged by time. It must be 1 to
/// follow the topic.
/// </param>
internal sealed class AuditLogReadThread(
    BusClientFactory clients,
    bool follow,
    int maxConsumers,
    CancellationToken cancellationToken
) : IDisposable
{
    private const int MaxReadAhead = 1024;

    public static readonly TimeSpan PollTimeout = TimeSpan.FromMilliseconds(100);

    private readonly Channel<AuditLogRecord> _records = Channel.CreateUnbounded<AuditLogRecord>(
        new UnboundedChannelOptions { SingleReader = true, SingleWriter = true }
    );
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _capacity = new(MaxReadAhead);

    /// <summary>Completes when the thread has disposed its consumer.</summary>
    public Task Completion => _completion.Task;

    public void Start(AuditLogStart start) =>
        new Thread(() => Run(start)) { Name = "trail-reader", IsBackground = true }.Start();

    /// <param name="maxConsumers">The maximum number of open consumers, including this one.</param>
    public static IConsumer<string, byte[]> CreateConsumer(BusClientFactory clients, int maxConsumers = 1)
    {
        // The consumer never joins the group: partitions are assigned manually and nothing is committed. The library
        // requires a group id anyway.
        var config = clients.ConsumerConfig("gitopskafka-trail-reader");
        config.EnableAutoCommit = false;
        config.EnablePartitionEof = true;
        if (maxConsumers > 1)
        {
            // Together, the consumers buffer as much as one consumer does by default. They resume fetching soon after
            // their buffer was full.
            config.QueuedMaxMessagesKbytes ??= 65_536 / maxConsumers;
            config.FetchQueueBackoffMs ??= 20;
            // A partition that shares its consumer must not wait long for the end-of-partition signal of another
            // partition.
            config.FetchWaitMaxMs ??= 50;
        }

        return clients.CreateConsumer(config);
    }

    /// <summary>
    /// Returns the partitions of the topic; empty if it does not exist. It queries all topics, because a request by
    /// name may create the topic.
    /// </summary>
    public static List<TopicPartition> GetPartitions(IConsumer<string, byte[]> consumer, BusOptions options)
    {
        using var admin = new DependentAdminClientBuilder(consumer.Handle).Build();
        var topic = admin.GetMetadata(options.RequestTimeout).Topics.Find(topic => topic.Topic == options.Topic);
        if (topic is { Error.IsError: true })
            throw new KafkaException(topic.Error);
        return topic?.Partitions.ConvertAll(partition => new TopicPartition(options.Topic, partition.PartitionId))
            ?? [];
    }

    /// <summary>Returns the high watermark of each partition; empty if the topic does not exist.</summary>
    public static Dictionary<int, long> GetEndOffsets(IConsumer<string, byte[]> consumer, BusOptions options) =>
        GetPartitions(consumer, options)
            .ToDictionary(
                partition => partition.Partition.Value,
                partition => consumer.QueryWatermarkOffsets(partition, options.RequestTimeout).High.Value
            );

    /// <summary>
    /// Polls for the next record and retries transient errors. Returns null if no record has arrived.
    /// </summary>
    /// <param name="requestTimeout">See <see cref="TransientErrors.Retry"/>.</param>
    public static ConsumeResult<string, byte[]>? Poll(
        IConsumer<string, byte[]> consumer,
        TimeSpan requestTimeout,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return consumer.Consume(PollTimeout);
        }
        catch (ConsumeException failure) when (TransientErrors.Contains(failure.Error))
        {
            // The client recovers by itself. An empty poll after an error counts as that error, so that the retries
            // end.
            return TransientErrors.Retry(
                () => consumer.Consume(PollTimeout) ?? throw new KafkaException(failure.Error, failure),
                requestTimeout,
                cancellationToken
            );
        }
    }

    public void Dispose() => _capacity.Dispose();

    public async IAsyncEnumerable<AuditLogRecord> ReadAllAsync()
    {
        await foreach (var record in _records.Reader.ReadAllAsync(cancellationToken))
        {
            _capacity.Release();
            yield return record;
        }
    }

    private void Run(AuditLogStart start)
    {
        try
        {
            using var consumer = CreateConsumer(clients, maxConsumers);
            Read(consumer, start);
            _records.Writer.Complete();
        }
        catch (Exception exception)
        {
            _records.Writer.Complete(exception);
        }
        finally
        {
            _completion.SetResult();
        }
    }

    private void Read(IConsumer<string, byte[]> consumer, AuditLogStart start)
    {
        var options = clients.Options;
        TimeSpan? timeout = follow ? null : options.RequestTimeout;
        var endOffsets = TransientErrors.Retry(() => GetEndOffsets(consumer, options), timeout, cancellationToken);
        while (follow && endOffsets.Count == 0)
        {
            cancellationToken.WaitHandle.WaitOne(PollTimeout);
            endOffsets = TransientErrors.Retry(() => GetEndOffsets(consumer, options), timeout, cancellationToken);
        }

        var partitions = endOffsets.Keys.Select(partition => new TopicPartition(options.Topic, partition)).ToList();
        var positions = TransientErrors.Retry(
            () => ResolveStartOffsets(consumer, partitions, endOffsets, start),
            timeout,
            cancellationToken
        );
        positions.RemoveAll(position => !follow && position.Offset.Value >= endOffsets[position.Partition.Value]);
        var records = (follow, maxConsumers) switch
        {
            (true, _) => new TopicFollower(clients, cancellationToken).Follow(consumer, positions),
            (false, 1) => new SingleConsumerReader(clients.Options, cancellationToken).Read(
                consumer,
                positions,
                endOffsets
            ),
            _ => new MergingPartitionReader(clients, maxConsumers, cancellationToken).Read(
                consumer,
                positions,
                endOffsets
            ),
        };
        foreach (var record in records)
            Write(record);
    }

    private void Write(AuditLogRecord record)
    {
        _capacity.Wait(cancellationToken);
        _records.Writer.TryWrite(record);
    }

    private List<TopicPartitionOffset> ResolveStartOffsets(
        IConsumer<string, byte[]> consumer,
        List<TopicPartition> partitions,
        Dictionary<int, long> endOffsets,
        AuditLogStart start
    ) =>
        start switch
        {
            // An offset beyond the end belongs to an earlier topic with the same name.
            AuditLogStart.At at => partitions.ConvertAll(partition => new TopicPartitionOffset(
                partition,
                at.Offsets.GetValueOrDefault(partition.Partition.Value) is var offset
                && offset <= endOffsets[partition.Partition.Value]
                    ? offset
                    : 0
            )),
            AuditLogStart.Since since => ResolveOffsetsSince(consumer, partitions, endOffsets, since.Time),
            _ => partitions.ConvertAll(partition => new TopicPartitionOffset(partition, new Offset(0))),
        };

    private List<TopicPartitionOffset> ResolveOffsetsSince(
        IConsumer<string, byte[]> consumer,
        List<TopicPartition> partitions,
        Dictionary<int, long> endOffsets,
        DateTimeOffset time
    )
    {
        var times = partitions.Select(partition => new TopicPartitionTimestamp(partition, new Timestamp(time)));
        try
        {
            // The consumer would resolve Offset.End later, and skip the records that arrive until then.
            return consumer
                .OffsetsForTimes(times, clients.Options.RequestTimeout)
                .ConvertAll(found =>
                    found.Offset == Offset.End ? new(found.TopicPartition, endOffsets[found.Partition.Value]) : found
                );
        }
        catch (TopicPartitionOffsetException failure)
        {
            // The exception's own code is Local_Partial, which does not show whether a retry can help.
            var cause = failure.Results.Find(result => result.Error.IsError)?.Error ?? failure.Error;
            throw new KafkaException(cause, failure);
        }
    }

    internal static AuditLogRecord ToRecord(ConsumeResult<string, byte[]> consumed) =>
        new(
            consumed.Partition.Value,
            consumed.Offset.Value,
            consumed.Message.Key ?? "",
            consumed.Message.Value ?? [],
            DateTimeOffset.FromUnixTimeMilliseconds(consumed.Message.Timestamp.UnixTimestampMs)
        );
}
