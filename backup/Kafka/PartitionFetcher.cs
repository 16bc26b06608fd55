using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka.Codecs;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Reads the committed records of offset ranges, exactly as the brokers store them. It holds one response at a time,
/// whatever the number of partitions. Not thread-safe. See decision 0044.
/// </summary>
internal sealed class PartitionFetcher(ClusterClient client, TimeProvider time) : IDisposable
{
    private const int MaxFetchBytes = 8 << 20;
    private const int MinFetchBytes = 16 << 10;

    /// <summary>The size of a full response with its headers. Only a larger batch needs a larger buffer.</summary>
    private const int BufferBytes = MaxFetchBytes + (256 << 10);

    private const int MaxPartitionsPerFetch = 256;
    private const int MaxAttempts = 3;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    private readonly RecordCursor _cursor = new(new BatchDecompressor());
    private readonly Random _random = new();
    private byte[] _buffer = [];

    /// <summary>Limits the bytes that are fetched. Null for no limit.</summary>
    public ByteRateLimiter? Limiter { get; set; }

    /// <summary>Called before each fetch. If it returns true, the reads end where they are.</summary>
    public Func<bool> ShouldStop { get; set; } = static () => false;

    /// <summary>
    /// Reads the partitions in turns until each one is complete, truncated or deleted, or has failed three times
    /// without advancing. It
    /// reports a Kafka failure in <see cref="PartitionRead.Failure"/> and continues with the other partitions.
    /// </summary>
    /// <param name="consume">
    /// Receives the next records of one partition, and must move the cursor to its end. The position of the read is
    /// still the start of those records.
    /// </param>
    public async Task ReadAsync(
        IEnumerable<PartitionRead> reads,
        Func<PartitionRead, RecordCursor, ValueTask> consume,
        CancellationToken cancellationToken
    )
    {
        var pending = reads.Where(IsUnfinished).ToList();
        var remote = new RemoteReads(MinFetchBytes, FetchBytes());
        var failures = new Dictionary<PartitionRead, (long Position, int Count)>();
        while (true)
        {
            foreach (var read in pending)
                read.Failure = read.Partition.Leader is null ? "the partition has no leader" : null;
            await ReadTogetherAsync(pending, remote, consume, cancellationToken);
            await ReadSeparatelyAsync(pending, remote, consume, cancellationToken);
            pending.RemoveAll(read => read.Failure is null || !IsUnfinished(read));
            foreach (var read in pending)
            {
                var last = failures.GetValueOrDefault(read);
                failures[read] = (read.Position, last.Position == read.Position ? last.Count + 1 : 1);
            }

            pending.RemoveAll(read => failures[read].Count == MaxAttempts);
            if (pending.Count == 0 || ShouldStop())
                break;
            await Task.Delay(RetryDelay * pending.Min(read => failures[read].Count), time, cancellationToken);
            await FindLeadersAsync(pending, cancellationToken);
            pending.RemoveAll(read => read.IsDeleted);
        }

        remote.FailRemainingIfStalled();
    }

    public void Dispose() => _cursor.Dispose();

    private static bool IsUnfinished(PartitionRead read) => !read.IsComplete && !read.IsTruncated && !read.IsDeleted;

    private static bool IsActive(PartitionRead read) => read.Failure is null && IsUnfinished(read);

    /// <summary>
    /// Reads many partitions with each request. It leaves out those that turn out to be in tiered storage, because
    /// such a partition delays the response and can use up its size limit, and those that return nothing.
    /// </summary>
    private async Task ReadTogetherAsync(
        List<PartitionRead> reads,
        RemoteReads remote,
        Func<PartitionRead, RecordCursor, ValueTask> consume,
        CancellationToken cancellationToken
    )
    {
        var queue = reads.FindAll(read => IsActive(read) && !remote.Contains(read));
        var checkedLeaders = new HashSet<int>();
        while (queue.Count > 0 && !ShouldStop())
        {
            var leader = queue[0].Partition.Leader!;
            var led = queue.Where(read => read.Partition.Leader == leader);
            var batch = led.Take(MaxPartitionsPerFetch).ToList();
            var request = FetchMessage.Create(batch, FetchBytes(), GetBuffer);
            if (await FetchAsync(request, batch[0], queue, cancellationToken) is { } response)
            {
                // Partitions that advanced go to the end of the queue, so that a large backlog delays no other one.
                var advanced = await ProcessAsync(batch, response, consume, cancellationToken);
                queue.RemoveAll(advanced.Contains);
                queue.AddRange(batch.Where(advanced.Contains));

                var empty = batch.Except(advanced).Where(IsActive).ToHashSet();
                if (empty.Count > 0 && checkedLeaders.Add(leader.Id))
                    await FindRemoteReadsAsync([.. led.Where(IsActive)], remote, cancellationToken);
                else if (empty.Count == batch.Count && response.Throttle == TimeSpan.Zero)
                    queue.RemoveAll(empty.Contains);
            }

            queue.RemoveAll(read => !IsActive(read) || remote.Contains(read));
        }
    }

    /// <summary>Reads the remaining partitions in turns, each with requests of its own.</summary>
    private async Task ReadSeparatelyAsync(
        List<PartitionRead> reads,
        RemoteReads remote,
        Func<PartitionRead, RecordCursor, ValueTask> consume,
        CancellationToken cancellationToken
    )
    {
        // In a fixed order, the same slow partitions could use up the time of every round.
        var ordered = reads.Where(IsActive).OrderBy(remote.Contains).ThenBy(_ => _random.Next());
        var queue = new Queue<PartitionRead>(ordered);
        while (!ShouldStop() && queue.TryDequeue(out var read))
        {
            if (!IsActive(read))
                continue;
            queue.Enqueue(read);
            var maxWaitMs = remote.Contains(read) ? RemoteReads.MaxWaitMs : 0;
            var request = FetchMessage.Create([read], remote.SizeFor(read), GetBuffer, maxWaitMs);
            if (await FetchAsync(request, read, queue, cancellationToken) is not { } response)
                continue;
            var advanced = await ProcessAsync([read], response, consume, cancellationToken);
            if (advanced.Count > 0)
                remote.RecordProgress(read);
            else if (IsActive(read) && response.Throttle == TimeSpan.Zero)
                await EndEmptyReadAsync(read, response, remote, cancellationToken);
        }
    }

    /// <summary>Sends a request to the leader of its first read.</summary>
    /// <returns>Null if the request failed, which fails all queued reads of that leader.</returns>
    private async Task<FetchResponse?> FetchAsync(
        BrokerRequest<FetchResponse> request,
        PartitionRead first,
        IEnumerable<PartitionRead> queue,
        CancellationToken cancellationToken
    )
    {
        var leader = first.Partition.Leader!;
        var response = await client.TrySendAsync(leader, request, cancellationToken);
        if (response.Failure is null)
            return response.Value;
        foreach (var read in queue.Where(read => IsActive(read) && read.Partition.Leader == leader))
            read.Failure = response.Failure.Message;
        return null;
    }

    private async Task FindRemoteReadsAsync(
        List<PartitionRead> reads,
        RemoteReads remote,
        CancellationToken cancellationToken
    )
    {
        var partitions = reads.Select(read => read.Partition).DistinctBy(partition => partition.Id);
        var starts = await client.ListOffsetsAsync(partitions, OffsetKind.LocalLogStart, cancellationToken);
        foreach (var read in reads)
        {
            if (starts[read.Partition.Id] is { Failure: null } start && read.Position < start.Value)
                remote.Add(read);
        }
    }

    /// <returns>The reads whose position advanced.</returns>
    private async Task<HashSet<PartitionRead>> ProcessAsync(
        List<PartitionRead> reads,
        FetchResponse response,
        Func<PartitionRead, RecordCursor, ValueTask> consume,
        CancellationToken cancellationToken
    )
    {
        var advanced = new HashSet<PartitionRead>();
        var outOfRange = new List<PartitionRead>();
        foreach (var read in reads)
        {
            if (response.Find(read.Partition) is not { } part)
                continue;
            if (part.Error == ErrorCode.OffsetOutOfRange)
                outOfRange.Add(read);
            else if (part.Error != ErrorCode.NoError)
                read.Failure = KafkaErrors.Describe("fetch records", part.Error, message: null);
            else if (part.IsDiverging)
                read.IsTruncated = true;
            else if (part.IsRedirected)
                read.Failure = "the broker's replica.selector.class does not let this client read from the leader";
            else if (part.Batches.Count > 0 && await ConsumeAsync(read, part, consume))
                advanced.Add(read);
        }

        if (outOfRange.Count > 0)
            await SkipDeletedOffsetsAsync(outOfRange, cancellationToken);
        advanced.UnionWith(outOfRange.Where(read => read.Failure is null && !read.IsTruncated));
        if (response.Throttle > TimeSpan.Zero)
            await Task.Delay(response.Throttle, time, cancellationToken);
        if (Limiter is not null)
            await Limiter.WaitAsync(response.BatchBytes, cancellationToken);
        return advanced;
    }

    /// <returns>Whether the position advanced.</returns>
    private async ValueTask<bool> ConsumeAsync(
        PartitionRead read,
        FetchedPartition fetched,
        Func<PartitionRead, RecordCursor, ValueTask> consume
    )
    {
        _cursor.Reset(fetched.Batches, fetched.Aborted, read.Position, read.End);
        await consume(read, _cursor);
        read.Failure = _cursor.Failure;
        read.HasCompactedOffsets |= _cursor.HasCompactedOffsets;
        if (_cursor.Position == read.Position)
            return false;
        read.LastBatch = _cursor.LastBatch;
        read.Position = _cursor.Position;
        read.LastEpoch = _cursor.LastEpoch;
        return true;
    }

    /// <summary>
    /// Handles an empty response to a request for one partition. A broker that reads its own disk returns at least one
    /// batch if any exists below the last stable offset. Only then does the response prove that compaction has removed
    /// the remaining offsets.
    /// </summary>
    private async Task EndEmptyReadAsync(
        PartitionRead read,
        FetchResponse response,
        RemoteReads remote,
        CancellationToken cancellationToken
    )
    {
        // The local start only rises, so an offset that is local now was also local during the fetch.
        var starts = await client.ListOffsetsAsync([read.Partition], OffsetKind.LocalLogStart, cancellationToken);
        var start = starts[read.Partition.Id];
        if (start.Failure is null && read.Position < start.Value)
        {
            remote.RecordTimeout(read);
            return;
        }

        // A broker from before Kafka 3.5 does not report the local start, but Kafka never tiers a compacted topic.
        var isOldBroker = start.Failure?.InnerException is UnsupportedApiVersionException;
        var isLocal = start.Failure is null || (isOldBroker && read.IsCompacted);
        var fetched = response.Find(read.Partition);
        if (!isLocal || fetched is not { Batches.Count: 0 } || fetched.LastStableOffset < read.End)
        {
            read.Failure = $"the broker returned no records at offset {read.Position}";
            return;
        }

        read.Position = read.End;
        read.LastEpoch = PartitionRead.UnknownEpoch;
        read.HasCompactedOffsets = true;
    }

    /// <summary>An offset is out of range because retention deleted it, or because the log was truncated.</summary>
    private async Task SkipDeletedOffsetsAsync(List<PartitionRead> reads, CancellationToken cancellationToken)
    {
        var partitions = reads.Select(read => read.Partition);
        var logStarts = await client.ListOffsetsAsync(partitions, OffsetKind.LogStart, cancellationToken);
        foreach (var read in reads)
        {
            var logStart = logStarts[read.Partition.Id];
            if (logStart.Failure is not null)
            {
                read.Failure = logStart.Failure.Message;
            }
            else if (logStart.Value <= read.Position)
            {
                read.IsTruncated = true;
            }
            else
            {
                var next = Math.Min(logStart.Value, read.End);
                read.Gaps.Add((read.Position, next));
                read.Position = next;
                read.LastEpoch = PartitionRead.UnknownEpoch;
            }
        }
    }

    private async Task FindLeadersAsync(List<PartitionRead> reads, CancellationToken cancellationToken)
    {
        LiveCluster cluster;
        try
        {
            var topics = reads.Select(read => read.Partition.Id.Topic).ToHashSet(StringComparer.Ordinal);
            cluster = await client.DescribeAsync(topics, cancellationToken);
        }
        catch (BackupException)
        {
            // The next attempt uses the known leaders, and reports its own failure.
            return;
        }

        foreach (var read in reads)
        {
            if (cluster.Find(read.Partition.TopicId, read.Partition.Id) is { } current)
                read.Partition = current;
            else
                read.IsDeleted = true;
        }
    }

    /// <summary>With a rate limit, a response has the bytes of about a quarter of a second.</summary>
    private int FetchBytes() =>
        Limiter is null ? MaxFetchBytes : (int)Math.Clamp(Limiter.BytesPerSecond / 4, MinFetchBytes, MaxFetchBytes);

    private byte[] GetBuffer(int length)
    {
        if (_buffer.Length < length)
            _buffer = GC.AllocateUninitializedArray<byte>(Math.Max(length, (int)Math.Min(2L * length, BufferBytes)));
        return _buffer;
    }
}
