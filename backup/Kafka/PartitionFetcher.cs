using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.Kafka.Records;
using GitOpsKafka.Backup.Kafka.Protocol;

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
        var failures = new Dictionary<PartitionRead, (long Position, int Count)>();
        while (true)
        {
            await ReadUntilFailedAsync([.. pending], consume, cancellationToken);
            pending.RemoveAll(read => read.Failure is null || !IsUnfinished(read));
            foreach (var read in pending)
            {
                var last = failures.GetValueOrDefault(read);
                failures[read] = (read.Position, last.Position == read.Position ? last.Count + 1 : 1);
            }

            pending.RemoveAll(read => failures[read].Count == MaxAttempts);
            if (pending.Count == 0 || ShouldStop())
                return;
            await Task.Delay(RetryDelay * pending.Min(read => failures[read].Count), time, cancellationToken);
            await FindLeadersAsync(pending, cancellationToken);
            pending.RemoveAll(read => read.IsDeleted);
        }
    }

    public void Dispose() => _cursor.Dispose();

    private static bool IsUnfinished(PartitionRead read) => !read.IsComplete && !read.IsTruncated && !read.IsDeleted;

    private async Task ReadUntilFailedAsync(
        List<PartitionRead> queue,
        Func<PartitionRead, RecordCursor, ValueTask> consume,
        CancellationToken cancellationToken
    )
    {
        foreach (var read in queue)
            read.Failure = read.Partition.Leader is null ? "the partition has no leader" : null;
        queue.RemoveAll(read => read.Failure is not null);
        while (queue.Count > 0 && !ShouldStop())
        {
            var leader = queue[0].Partition.Leader!;
            var led = queue.Where(read => read.Partition.Leader == leader);
            var batch = led.Take(MaxPartitionsPerFetch).ToList();
            var request = FetchMessage.Create(batch, FetchBytes(), GetBuffer);
            var response = await client.TrySendAsync(leader, request, cancellationToken);
            if (response.Value is { } fetched)
            {
                // Partitions that advanced go to the end of the queue, so that a large backlog delays no other one.
                var advanced = await ProcessAsync(batch, fetched, consume, cancellationToken);
                queue.RemoveAll(advanced.Contains);
                queue.AddRange(batch.Where(advanced.Contains));
            }
            else
            {
                foreach (var read in led)
                    read.Failure = response.Failure!.Message;
            }

            queue.RemoveAll(read => read.Failure is not null || !IsUnfinished(read));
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
            if (!response.Partitions.TryGetValue((read.Partition.TopicId, read.Partition.Id.Partition), out var part))
                continue;
            if (part.Error == ErrorCode.OffsetOutOfRange)
                outOfRange.Add(read);
            else if (part.Error != ErrorCode.NoError)
                read.Failure = KafkaErrors.Describe("fetch records", part.Error, message: null);
            else if (part.IsDiverging)
                read.IsTruncated = true;
            else if (part.Batches.Count > 0 && await ConsumeAsync(read, part, consume))
                advanced.Add(read);
        }

        if (outOfRange.Count > 0)
            await SkipDeletedOffsetsAsync(outOfRange, cancellationToken);
        else if (advanced.Count == 0 && response.Throttle == TimeSpan.Zero)
            EndEmptyReads(reads, response);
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
        read.Position = _cursor.Position;
        read.LastEpoch = _cursor.LastEpoch;
        return true;
    }

    /// <summary>
    /// Handles a response that advanced no partition. A broker returns at least one batch if any exists, so compaction
    /// has removed the remaining offsets. Any other partition fails, because a repeated request would loop forever.
    /// </summary>
    private static void EndEmptyReads(List<PartitionRead> reads, FetchResponse response)
    {
        var hasBatches = response.BatchBytes > 0;
        var hasFailures = reads.Exists(read => read.Failure is not null || read.IsTruncated);
        if (hasFailures)
            return;
        foreach (var read in reads)
        {
            var fetched = response.Partitions.GetValueOrDefault((read.Partition.TopicId, read.Partition.Id.Partition));
            if (hasBatches || !read.IsCompacted || fetched is null || fetched.LastStableOffset < read.End)
            {
                read.Failure = $"the broker returned no records at offset {read.Position}";
                continue;
            }

            read.Position = read.End;
            read.LastEpoch = PartitionRead.UnknownEpoch;
            read.HasCompactedOffsets = true;
        }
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
