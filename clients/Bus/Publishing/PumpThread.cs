using Confluent.Kafka;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Reading;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Runs one consumer on a dedicated thread, because <c>Consume</c> blocks. All calls to the consumer happen on this
/// thread. It polls continuously, so that the group never evicts it, and pauses fetching while the unfinished events
/// use too much memory.
/// </summary>
internal sealed class PumpThread
{
    /// <summary>The number of records after which offsets are stored, even if more records are available.</summary>
    private const int MaxRecordsPerPoll = 256;

    /// <summary>Multiplies the memory limit while a change waits for an event that is behind the backlog.</summary>
    private const int AwaitedEventFactor = 4;

    private static readonly TimeSpan PollTimeout = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Partitions move between the workers for this long, because each notices a recreation on its own.</summary>
    private static readonly TimeSpan RewindPeriod = TimeSpan.FromMinutes(1);

    private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PumpOptions _options;
    private readonly PumpDispatcher _dispatcher;
    private readonly ILogger _logger;
    private readonly IConsumer<string, byte[]> _consumer;
    private readonly HashSet<int> _paused = [];
    private readonly BusClientFactory _clients;
    private readonly WorkerAssignment _assignment;
    private readonly TimeProvider _time;
    private readonly HashSet<int> _rewound = [];
    private bool _rewinds;
    private long? _firstAssignedAt;
    private bool _hasAssignmentChanged;

    public PumpThread(
        BusClientFactory clients,
        PumpOptions options,
        PumpDispatcher dispatcher,
        WorkerAssignment assignment,
        TimeProvider time,
        ILogger logger
    )
    {
        (_clients, _options, _dispatcher, _assignment, _logger) = (clients, options, dispatcher, assignment, logger);
        _time = time;
        clients.LastRejection = null;
        var config = clients.ConsumerConfig(options.GroupId);
        config.GroupInstanceId ??= options.GroupInstanceId;
        config.EnableAutoCommit = true;
        config.AutoCommitIntervalMs = 1000;
        config.EnableAutoOffsetStore = false;
        config.PartitionAssignmentStrategy = PartitionAssignmentStrategy.CooperativeSticky;
        // The dispatcher buffers the events, so librdkafka needs only a small queue instead of its default of 64 MB. It
        // must then resume fetching soon after the queue was full; the default is one second.
        config.QueuedMaxMessagesKbytes ??= 2048;
        config.FetchQueueBackoffMs ??= 10;
        _consumer = clients.CreateConsumer(config, builder =>
            builder
                .SetPartitionsAssignedHandler((_, partitions) => OnPartitionsAssigned(partitions))
                .SetPartitionsRevokedHandler((_, partitions) => OnPartitionsRevoked(partitions))
                .SetPartitionsLostHandler((_, partitions) => OnPartitionsLost(partitions))
        );
    }

    /// <summary>Whether the group has given this consumer an assignment. Read it after the run.</summary>
    public bool HasJoined => _firstAssignedAt is not null;

    private long PauseAt => (long)_options.MaxBufferedBytes * (_assignment.AwaitsEvent ? AwaitedEventFactor : 1);

    /// <summary>Whether the dispatcher is free for the next consumer. This one may still be closing.</summary>
    private bool IsReleased => _released.Task.IsCompleted;

    /// <summary>Runs until it is canceled, and then releases its partitions.</summary>
    /// <param name="rewinds">
    /// Whether to ignore the committed offsets because the topic was recreated. A commit names the topic and not its id,
    /// so an earlier consumer may have committed offsets of the old topic for the new one.
    /// </param>
    /// <exception cref="KafkaException">The consumer failed with a fatal error.</exception>
    public async Task RunAsync(bool rewinds, CancellationToken cancellationToken)
    {
        _rewinds = rewinds;
        new Thread(() => Run(cancellationToken)) { Name = "event-pump", IsBackground = true }.Start();
        await Task.WhenAny(_released.Task, _completion.Task);
        try
        {
            // librdkafka has no timeout for closing. The thread stays behind, and the group evicts its consumer.
            await _completion.Task.WaitAsync(CloseTimeout, _time, CancellationToken.None);
        }
        catch (TimeoutException)
        {
            _logger.ConsumerCloseTimedOut((long)CloseTimeout.TotalMilliseconds);
        }
        finally
        {
            _assignment.LeaveGroup();
        }
    }

    private void Run(CancellationToken cancellationToken)
    {
        try
        {
            using (_consumer)
                Poll(cancellationToken);
            _completion.SetResult();
        }
        catch (Exception exception)
        {
            _completion.SetException(exception);
        }
    }

    private void Poll(CancellationToken cancellationToken)
    {
        _consumer.Subscribe(_clients.Options.Topic);
        try
        {
            while (!cancellationToken.IsCancellationRequested)
                PollOnce();
        }
        finally
        {
            Close();
        }
    }

    private void Close()
    {
        // With revoked credentials, Close would never end, and its client would keep connecting.
        var closes = _clients.LastRejection is null && !_clients.Credentials.HaveChanged;
        StoreOffsets(_dispatcher.RevokeAll());
        _released.SetResult();
        // Close commits the stored offsets.
        if (closes)
            _consumer.Close();
    }

    private void PollOnce()
    {
        AcceptAvailableRecords();
        StoreOffsets(_dispatcher.TakeCommittableOffsets());
        ApplyBackpressure();
        if (_hasAssignmentChanged)
            UpdateAssignment();
    }

    /// <summary>Waits for one record, and then takes the records that are already fetched.</summary>
    private void AcceptAvailableRecords()
    {
        for (var count = 0; count < MaxRecordsPerPoll; count++)
        {
            if (Consume(count == 0 ? PollTimeout : TimeSpan.Zero) is not { } consumed)
                return;
            _dispatcher.Accept(AuditLogReadThread.ToRecord(consumed));
            if (_hasAssignmentChanged || _dispatcher.BufferedBytes >= PauseAt)
                return;
        }
    }

    /// <summary>
    /// Publishes the current assignment. This runs after the rebalance handlers, which must not wait for Kafka. A
    /// failed query is retried after the next poll.
    /// </summary>
    private void UpdateAssignment()
    {
        try
        {
            _assignment.Update(
                [.. _consumer.Assignment.Select(partition => partition.Partition.Value)],
                AuditLogReadThread.GetPartitions(_consumer, _clients.Options).Count
            );
            _hasAssignmentChanged = false;
        }
        catch (KafkaException exception)
        {
            _logger.PartitionCountQueryFailed(exception.Error.Reason);
        }
    }

    private ConsumeResult<string, byte[]>? Consume(TimeSpan timeout)
    {
        try
        {
            return _consumer.Consume(timeout);
        }
        catch (ConsumeException exception) when (!exception.Error.IsFatal)
        {
            _logger.ConsumeFailed(exception.Error.Reason);
            return null;
        }
    }

    private void StoreOffsets(IReadOnlyList<(int Partition, long Offset)> positions)
    {
        foreach (var position in positions)
        {
            try
            {
                _consumer.StoreOffset(ToTopicPartitionOffset(position));
            }
            catch (KafkaException exception)
            {
                // The partition was revoked in the meantime. Its next owner handles the uncommitted events again.
                _logger.OffsetRejected($"{position.Partition}", exception.Error.Reason);
            }
        }
    }

    private void ApplyBackpressure()
    {
        var bufferedBytes = _dispatcher.BufferedBytes;
        var pauseAt = PauseAt;
        var resumeAt = pauseAt - (_options.MaxBufferedBytes / 2);
        if (bufferedBytes >= pauseAt)
        {
            var toPause = _consumer.Assignment.FindAll(partition => _paused.Add(partition.Partition.Value));
            if (toPause.Count > 0)
                _consumer.Pause(toPause);
        }
        else if (_paused.Count > 0 && bufferedBytes <= resumeAt)
        {
            // A partition that moved to another process stays in the set, because the client still has it paused when
            // it returns.
            var toResume = _consumer.Assignment.FindAll(partition => _paused.Remove(partition.Partition.Value));
            if (toResume.Count > 0)
                _consumer.Resume(toResume);
        }

        _assignment.IsBacklogged = _paused.Count > 0 && bufferedBytes > resumeAt;
    }

    /// <returns>The offsets at which to start. An unset one stands for the committed offset.</returns>
    private List<TopicPartitionOffset> OnPartitionsAssigned(List<TopicPartition> partitions)
    {
        if (IsReleased)
            return partitions.ConvertAll(partition => new TopicPartitionOffset(partition, Offset.Unset));
        var partitionIds = partitions.ConvertAll(partition => partition.Partition.Value);
        _dispatcher.Assign(partitionIds);
        _hasAssignmentChanged = true;
        _logger.PartitionsAssigned(string.Join(", ", partitionIds));
        _firstAssignedAt ??= _time.GetTimestamp();
        _rewinds &= _time.GetElapsedTime(_firstAssignedAt.Value) < RewindPeriod;
        return partitions.ConvertAll(partition => new TopicPartitionOffset(
            partition,
            _rewinds && _rewound.Add(partition.Partition.Value) ? Offset.Beginning : Offset.Unset
        ));
    }

    private void OnPartitionsRevoked(List<TopicPartitionOffset> partitions)
    {
        if (IsReleased)
            return;
        var partitionIds = partitions.ConvertAll(partition => partition.Partition.Value);
        var positions = _dispatcher.Revoke(partitionIds);
        _hasAssignmentChanged = true;
        try
        {
            if (positions.Count > 0)
                _consumer.Commit(positions.Select(ToTopicPartitionOffset));
        }
        catch (KafkaException exception)
        {
            _logger.OffsetRejected(string.Join(", ", partitionIds), exception.Error.Reason);
        }

        _logger.PartitionsRevoked(string.Join(", ", partitionIds));
    }

    private void OnPartitionsLost(List<TopicPartitionOffset> partitions)
    {
        if (IsReleased)
            return;
        var partitionIds = partitions.ConvertAll(partition => partition.Partition.Value);
        _dispatcher.Abort(partitionIds);
        _hasAssignmentChanged = false;
        _assignment.LeaveGroup();
        _logger.PartitionsLost(string.Join(", ", partitionIds));
    }

    private TopicPartitionOffset ToTopicPartitionOffset((int Partition, long Offset) position) =>
        new(_clients.Options.Topic, position.Partition, position.Offset);
}
