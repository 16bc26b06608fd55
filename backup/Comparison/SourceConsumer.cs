using System.Diagnostics.CodeAnalysis;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Comparison;

/// <summary>
/// Reads slices with librdkafka, which shares no code with the fetcher of the backup. It joins no group and commits
/// nothing. Only a later record or the end of the partition ends a slice, and never an empty response. All methods
/// block, so use a dedicated thread. Not thread-safe.
/// </summary>
internal sealed class SourceConsumer : IDisposable
{
    /// <summary>librdkafka decompresses a whole response, so this limit determines its memory.</summary>
    public const int MaxFetchBytes = 256 * 1024;

    private const int MinFetchBytes = 4 * 1024;
    private const int MaxAssigned = 64;

    /// <summary>About the size of a record without its key, value and headers.</summary>
    private const int RecordOverhead = 8;

    private static readonly TimeSpan PollTimeout = TimeSpan.FromMilliseconds(100);

    private readonly RecordHasher _hasher = new();
    private readonly IConsumer<byte[]?, byte[]?> _consumer;
    private readonly string _clusterId;
    private readonly ComparisonLimits _limits;
    private readonly TimeProvider _time;
    private readonly ByteRateLimiter? _limiter;
    private string? _lastError;
    private long _unpaidBytes;

    /// <param name="sliceBytes">The usual size of a slice. A larger fetch would mostly return unneeded records.</param>
    public SourceConsumer(
        ClientSecurity security,
        LiveCluster cluster,
        long sliceBytes,
        ComparisonLimits limits,
        TimeProvider time
    )
    {
        _clusterId = cluster.ClusterId;
        _limits = limits;
        _time = time;
        _limiter = limits.BytesPerSecond is { } rate ? new ByteRateLimiter(rate, time) : null;
        var properties = security.Configure(CreateConfig(sliceBytes));

        // A list of bootstrap servers can mix clusters. These brokers belong to the cluster whose ID was checked.
        var addresses = cluster.Brokers.Select(broker =>
            broker.Host.Contains(':', StringComparison.Ordinal)
                ? $"[{broker.Host}]:{broker.Port}"
                : $"{broker.Host}:{broker.Port}"
        );
        properties["bootstrap.servers"] = string.Join(',', addresses);
        _consumer = security.Build(
            new ConsumerBuilder<byte[]?, byte[]?>(properties)
                .SetLogHandler(static (_, _) => { }) // The error handler receives the same failures.
                .SetErrorHandler((_, error) => RememberError(error))
        );
    }

    /// <summary>Reads each slice to its end, or sets its <see cref="Slice.Failure"/>.</summary>
    /// <exception cref="KafkaException">The client failed as a whole.</exception>
    public void Read(IEnumerable<Slice> slices, CancellationToken cancellationToken)
    {
        CheckCluster(cancellationToken);

        // A consumer has one position in a partition, so the slices of a partition take turns.
        var turns = slices
            .GroupBy(slice => slice.History)
            .SelectMany(partition => partition.Index())
            .GroupBy(entry => entry.Index, entry => entry.Item);
        var failures = new Dictionary<TopicPartition, string?>();
        foreach (var batch in turns.SelectMany(turn => turn.Chunk(MaxAssigned)))
        {
            foreach (var slice in batch)
                slice.Failure = failures.GetValueOrDefault(PartitionOf(slice));
            ReadTogether(batch.Where(slice => slice.Failure is null).ToDictionary(PartitionOf), cancellationToken);
            foreach (var slice in batch)
                failures[PartitionOf(slice)] = slice.Failure;
        }
    }

    public void Dispose()
    {
        _consumer.Dispose();
        _hasher.Dispose();
    }

    private static ConsumerConfig CreateConfig(long sliceBytes) =>
        new()
        {
            ClientId = "gitopskafka-backup-check",
            GroupId = "gitopskafka-backup-check", // librdkafka requires a name, but only looks up its coordinator.
            EnableAutoCommit = false,
            EnableAutoOffsetStore = false,
            EnableMetricsPush = false,
            AllowAutoCreateTopics = false,
            IsolationLevel = IsolationLevel.ReadCommitted,
            AutoOffsetReset = AutoOffsetReset.Error,
            EnablePartitionEof = true,
            CheckCrcs = true,
            MessageMaxBytes = MaxFetchBytes, // It must not exceed the next limit. Kafka still returns a larger batch.
            FetchMaxBytes = MaxFetchBytes,
            MaxPartitionFetchBytes = (int)Math.Clamp(sliceBytes, MinFetchBytes, MaxFetchBytes),
            ReceiveMessageMaxBytes = 256 * 1024 * 1024,
            QueuedMinMessages = 5000,
            QueuedMaxMessagesKbytes = 512,
            FetchQueueBackoffMs = 2,
            FetchWaitMaxMs = 100,
        };

    private static TopicPartition PartitionOf(Slice slice) => new(slice.Topic, slice.History.Partition);

    [SuppressMessage("Usage", "VSTHRD002", Justification = "The task has completed.")]
    private void CheckCluster(CancellationToken cancellationToken)
    {
        using var admin = new DependentAdminClientBuilder(_consumer.Handle).Build();
        var request = admin.DescribeClusterAsync(new DescribeClusterOptions { RequestTimeout = _limits.Timeout });

        // The consumer reports connection errors and renews its token only while it is polled.
        while (!request.IsCompleted)
            Poll(TimeSpan.FromMilliseconds(10), cancellationToken);
        if (request.IsFaulted && _lastError is not null)
            throw new KafkaException(new Error(ErrorCode.Local_Transport, _lastError));
        var id = request.GetAwaiter().GetResult().ClusterId;
        if (id != _clusterId)
        {
            var reason = $"the advertised addresses of cluster {_clusterId} lead to cluster {id}";
            throw new KafkaException(new Error(ErrorCode.Local_Inconsistent, reason));
        }
    }

    private void ReadTogether(Dictionary<TopicPartition, Slice> active, CancellationToken cancellationToken)
    {
        _consumer.IncrementalAssign(active.Select(entry => new TopicPartitionOffset(entry.Key, entry.Value.Position)));
        var progressAt = _time.GetTimestamp();
        while (active.Count > 0 && _time.GetElapsedTime(progressAt) < _limits.Timeout)
        {
            try
            {
                if (Poll(PollTimeout, cancellationToken) is not { } result)
                    continue;
                if (!active.TryGetValue(result.TopicPartition, out var slice))
                    continue;
                Apply(result, slice, cancellationToken);
                progressAt = _time.GetTimestamp();
                if (slice.IsDone || result.IsPartitionEOF)
                    Release(slice, $"the committed records of Kafka end at offset {result.Offset.Value}");
            }
            catch (ConsumeException failure) when (!failure.Error.IsFatal)
            {
                // librdkafka may continue after a batch that it cannot decode, which would look like a surplus.
                var source = failure.ConsumerRecord;
                var affected = active.Values.Where(slice =>
                    (source.Topic is null || source.Topic == slice.Topic)
                    && (source.Topic is null || source.Partition < 0 || source.Partition == slice.History.Partition)
                );
                foreach (var slice in affected.ToList())
                    Release(slice, failure.Error.Reason);
            }
        }

        var cause = _lastError is null ? "" : $" (last error: {_lastError})";
        foreach (var slice in active.Values.ToList())
            Release(slice, $"Kafka returned no records for {_limits.Timeout.TotalSeconds:0} seconds{cause}");

        void Release(Slice slice, string failure)
        {
            slice.Failure = slice.IsDone ? null : failure;
            active.Remove(PartitionOf(slice));
            _consumer.IncrementalUnassign([PartitionOf(slice)]);
        }
    }

    private ConsumeResult<byte[]?, byte[]?>? Poll(TimeSpan timeout, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        try
        {
            return _consumer.Consume(timeout);
        }
        catch (ConsumeException failure) when (failure.Error.Code == ErrorCode.GroupAuthorizationFailed)
        {
            // An assignment with explicit offsets does not need the coordinator.
            return null;
        }
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "The consumer has a dedicated thread.")]
    private void Apply(ConsumeResult<byte[]?, byte[]?> result, Slice slice, CancellationToken cancellationToken)
    {
        // librdkafka reports the end only if its position equals the last stable offset of a response.
        if (result.IsPartitionEOF)
        {
            slice.ConfirmAbsentBefore(result.Offset);
            return;
        }

        var message = result.Message;
        var headerBytes = message.Headers.Sum(header => header.Key.Length + (header.GetValueBytes()?.Length ?? 0));
        var bytes = RecordOverhead + (message.Key?.Length ?? 0) + (message.Value?.Length ?? 0) + headerBytes;
        slice.AddConsumed(result.Offset, _hasher.Hash(message), bytes);
        _unpaidBytes += bytes;
        if (_limiter is null || _unpaidBytes < MinFetchBytes)
            return;
        _limiter.WaitAsync(_unpaidBytes, cancellationToken).GetAwaiter().GetResult();
        _unpaidBytes = 0;
    }

    /// <summary>"All brokers are down" follows the error that explains it.</summary>
    private void RememberError(Error error)
    {
        if (error.Code != ErrorCode.Local_AllBrokersDown || _lastError is null)
            _lastError = error.Reason;
    }
}
