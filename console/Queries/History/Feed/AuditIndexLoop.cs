using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Queries.History.Index;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Queries.History.Feed;

/// <summary>
/// Reads the event topic into the index, and then follows it. After a failure, it connects again and continues where it
/// stopped. If the topic has a new id or no longer has the records that were indexed last, it starts over. It continues
/// from the cache of an earlier process in the same way, but only if the id of the topic is known.
/// </summary>
internal sealed class AuditIndexLoop(
    AuditIndex index,
    IEventTopicConnector connector,
    TimeProvider time,
    ILogger<AuditIndexLoop> logger
) : BackgroundService
{
    private const int RecordsPerBatch = 200;
    private const int MaxPendingBatches = 4;

    /// <summary>The last indexed record of each partition.</summary>
    private readonly ConcurrentDictionary<int, AuditLogRecord> _lastRecords = new();

    /// <summary>The first cached offset of each partition whose last cached record Kafka has not returned yet.</summary>
    private readonly Dictionary<int, long> _unconfirmed = [];

    private DateTimeOffset? _lastReadAt;
    private string? _lastProblem;
    private string? _lastId;
    private string? _lastIdProblem;
    private bool _hasReadCache;

    /// <summary>The id of the topic when the index started; null if it was unknown.</summary>
    private string? _topicId;

    /// <summary>How often the loop checks that the topic responds, and how long it waits after a failure.</summary>
    public TimeSpan CheckInterval { get; init; } = TimeSpan.FromSeconds(5);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            try
            {
                await RunSessionAsync(stoppingToken);
            }
            catch (TopicReplacedException)
            {
                logger.EventTopicReplaced();
                StartOver(wasTopicReplaced: true);
                continue;
            }
            catch (IndexUnusableException reason)
            {
                logger.AuditCacheDiscarded(reason.Message);
                StartOver(wasTopicReplaced: false);
                continue;
            }
            catch (PartitionsAddedException)
            {
                continue;
            }
            catch (Exception failure)
            {
                // The host rethrows any other exception of a service when it stops.
                stoppingToken.ThrowIfCancellationRequested();
                if (failure.Message != _lastProblem)
                    logger.AuditIndexUnavailable(failure.Message);
                _lastProblem = failure.Message;
                index.ReportUnavailable(failure.Message, _lastReadAt);
            }

            await Task.Delay(CheckInterval, time, stoppingToken);
        }
    }

    private void StartOver(bool wasTopicReplaced)
    {
        _lastRecords.Clear();
        _unconfirmed.Clear();
        index.Clear(_topicId = _lastId, wasTopicReplaced);
    }

    private void RestoreCache(string? topicId)
    {
        _hasReadCache = true;
        _topicId = _lastId = topicId;
        if (topicId is null)
            return;
        try
        {
            foreach (var (firstOffset, (partition, offset, bytes)) in index.RestoreCache(topicId))
            {
                _lastRecords[partition] = new AuditLogRecord(partition, offset, "", bytes, default);
                _unconfirmed[partition] = firstOffset;
            }

            if (_unconfirmed.Count == 0)
                index.ConfirmCache();
        }
        catch (Exception failure)
        {
            logger.AuditCacheDiscarded(failure.Message);
            StartOver(wasTopicReplaced: false);
        }
    }

    private async Task RunSessionAsync(CancellationToken cancellationToken)
    {
        using var connection = await connector.ConnectAsync(cancellationToken);
        if (!_hasReadCache)
            RestoreCache((await connection.DescribeAsync(cancellationToken)).Id);
        var ranges = await CheckRangesAsync(connection, cancellationToken);
        // The cache must not bring back records that have expired or were deleted.
        if (_unconfirmed.Any(first => first.Value < ranges[first.Key].Start))
            throw new TopicReplacedException();
        await Loops.RunAsync(
            cancellationToken,
            token => WatchAsync(connection, ranges.Count, token),
            token => ReadAsync(connection, ranges, token)
        );
    }

    private async Task ReadAsync(
        IEventTopicConnection connection,
        ImmutableDictionary<int, PartitionRange> ranges,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        var total = Math.Max(1, ranges.Values.Sum(range => range.End - range.Start));
        var backlog = ranges.Sum(range => range.Value.End - Math.Max(range.Value.Start, NextOffset(range.Key)));
        var read = 0L;
        await foreach (var batch in DecodeAsync(connection.ReadAsync(ResumeOffsets(), backlog, cancellationToken)))
        {
            foreach (var (record, entry) in batch)
                Add(record, entry);
            read += batch.Length;
            index.ReportLoading((int)Math.Min(99, 100 * (total - backlog + read) / total));
        }

        if (_unconfirmed.Count > 0)
            throw new TopicReplacedException();
        index.ReportLive();
        _lastProblem = null;
        var elapsed = (long)time.GetElapsedTime(started).TotalMilliseconds;
        logger.AuditIndexLoaded(backlog, elapsed);
        await foreach (var record in connection.FollowAsync(ResumeOffsets(), cancellationToken))
            Add(record, IndexEntry.Of(record));
    }

    /// <summary>Decodes several batches concurrently, and returns them in order. Decoding is most of a load.</summary>
    private static async IAsyncEnumerable<(AuditLogRecord, IndexEntry)[]> DecodeAsync(
        IAsyncEnumerable<AuditLogRecord> records
    )
    {
        var pending = new Queue<Task<(AuditLogRecord, IndexEntry)[]>>();
        await foreach (var batch in records.Chunk(RecordsPerBatch))
        {
            pending.Enqueue(Task.Run(() => Array.ConvertAll(batch, record => (record, IndexEntry.Of(record)))));
            if (pending.Count == MaxPendingBatches)
                yield return await pending.Dequeue();
        }

        while (pending.Count > 0)
            yield return await pending.Dequeue();
    }

    /// <summary>Detects an outage and a replaced topic, because a consumer reports neither.</summary>
    private async Task WatchAsync(IEventTopicConnection connection, int partitions, CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(CheckInterval, time, cancellationToken);
            if ((await CheckRangesAsync(connection, cancellationToken)).Count != partitions)
                throw new PartitionsAddedException();
        }
    }

    private async Task<ImmutableDictionary<int, PartitionRange>> CheckRangesAsync(
        IEventTopicConnection connection,
        CancellationToken cancellationToken
    )
    {
        // The index can advance during the query, so take its position first.
        var (indexed, doubt) = (ResumeOffsets(), index.Doubt);
        var (topicId, ranges, idProblem) = await connection.DescribeAsync(cancellationToken);
        if (idProblem is not null && idProblem != _lastIdProblem)
            logger.TopicIdUnknown(idProblem);
        (_lastId, _lastIdProblem) = (topicId, idProblem);
        var isRecreated = topicId is not null && _topicId is not null && topicId != _topicId;
        var isTruncated = indexed.Any(last => last.Value >= ranges.GetValueOrDefault(last.Key).End);
        if (isRecreated || isTruncated || doubt == IndexDoubt.RecordsDiffer)
            throw new TopicReplacedException();
        if (index.Damage is { } damage)
            throw new IndexUnusableException(damage);
        if (topicId != _topicId && (topicId is not null || doubt == IndexDoubt.NotCompared))
            throw new IndexUnusableException("the id of the topic became known or unknown");
        if (doubt == IndexDoubt.NotCompared)
            index.Doubt = IndexDoubt.None;
        _lastReadAt = time.GetUtcNow();
        return ranges;
    }

    private void Add(AuditLogRecord record, IndexEntry entry)
    {
        if (_lastRecords.TryGetValue(record.Partition, out var last) && record.Offset <= last.Offset)
        {
            if (record.Offset != last.Offset || !record.Bytes.Span.SequenceEqual(last.Bytes.Span))
                throw new TopicReplacedException();
            if (_unconfirmed.Remove(record.Partition) && _unconfirmed.Count == 0)
                index.ConfirmCache();
            return;
        }

        index.Add(record, entry);
        _lastRecords[record.Partition] = record;
    }

    /// <summary>
    /// Returns the offsets of the last indexed records. Reading them again reveals a topic that was replaced during an
    /// outage and has grown beyond them.
    /// </summary>
    private ImmutableDictionary<int, long> ResumeOffsets() =>
        _lastRecords.ToImmutableDictionary(last => last.Key, last => last.Value.Offset);

    private long NextOffset(int partition) => _lastRecords.TryGetValue(partition, out var last) ? last.Offset + 1 : 0;

    private sealed class TopicReplacedException : Exception;

    private sealed class IndexUnusableException(string message) : Exception(message);

    private sealed class PartitionsAddedException : Exception;
}
