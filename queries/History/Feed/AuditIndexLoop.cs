using System.Collections.Concurrent;
using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Events;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Queries.History.Feed;

/// <summary>
/// Reads the event topic into the index, and then follows it. After a failure, it connects again and continues where it
/// stopped. If the topic no longer has the records that were indexed last, it starts over.
/// </summary>
internal sealed class AuditIndexLoop(
    AuditIndex index,
    IEventTopicConnector connector,
    TimeProvider time,
    ILogger<AuditIndexLoop> logger
) : BackgroundService
{
    private const int RecordsPerProgressReport = 1000;

    /// <summary>The last indexed record of each partition.</summary>
    private readonly ConcurrentDictionary<int, AuditLogRecord> _lastRecords = new();

    private DateTimeOffset? _lastReadAt;
    private string? _lastProblem;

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
                _lastRecords.Clear();
                index.Clear();
                continue;
            }
            catch (PartitionsAddedException)
            {
                continue;
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested)
            {
                if (failure.Message != _lastProblem)
                    logger.AuditIndexUnavailable(failure.Message);
                _lastProblem = failure.Message;
                index.ReportUnavailable(failure.Message, _lastReadAt);
            }

            await Task.Delay(CheckInterval, time, stoppingToken);
        }
    }

    private async Task RunSessionAsync(CancellationToken cancellationToken)
    {
        using var connection = await connector.ConnectAsync(cancellationToken);
        var ranges = await CheckRangesAsync(connection, cancellationToken);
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
        await foreach (var record in connection.ReadAsync(ResumeOffsets(), backlog, cancellationToken))
        {
            Add(record);
            if (++read % RecordsPerProgressReport == 0)
                index.ReportLoading((int)Math.Min(99, 100 * (total - backlog + read) / total));
        }

        index.ReportLive();
        _lastProblem = null;
        var elapsed = (long)time.GetElapsedTime(started).TotalMilliseconds;
        logger.AuditIndexLoaded(backlog, elapsed);
        await foreach (var record in connection.FollowAsync(ResumeOffsets(), cancellationToken))
            Add(record);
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
        var indexed = ResumeOffsets();
        var ranges = await connection.GetRangesAsync(cancellationToken);
        if (indexed.Any(last => last.Value >= ranges.GetValueOrDefault(last.Key).End))
            throw new TopicReplacedException();
        _lastReadAt = time.GetUtcNow();
        return ranges;
    }

    private void Add(AuditLogRecord record)
    {
        if (_lastRecords.TryGetValue(record.Partition, out var last) && record.Offset <= last.Offset)
        {
            if (record.Offset == last.Offset && record.Bytes.Span.SequenceEqual(last.Bytes.Span))
                return;
            throw new TopicReplacedException();
        }

        index.Add(record);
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

    private sealed class PartitionsAddedException : Exception;
}
