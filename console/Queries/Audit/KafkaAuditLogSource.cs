using System.Runtime.CompilerServices;
using Confluent.Kafka;
using GitOpsKafka.Clients.Bus.Reading;

namespace GitOpsKafka.Queries.Audit;

/// <summary>Reads the audit log from the event topic.</summary>
public sealed class KafkaAuditLogSource(AuditLogReader reader, EventTopicTarget target) : IAuditLogSource
{
    // Each consumer has its own threads and connections. The topic has 12 partitions by default.
    private const int MaxConsumers = 16;

    private static readonly TimeSpan GapPollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>How long a snapshot waits for a missing event that may still be in flight. Default 15 s.</summary>
    /// <remarks>Longer than a producer's longest reconnect backoff, which is 10 s by default.</remarks>
    public TimeSpan GapTimeout { get; init; } = TimeSpan.FromSeconds(15);

    public async IAsyncEnumerable<AuditLogRecord> ReadAsync(
        DateTimeOffset? since,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await RequireTopicAsync(cancellationToken);
        AuditLogStart start = since is { } time ? new AuditLogStart.Since(time) : new AuditLogStart.Beginning();
        await foreach (var record in reader.ReadMergedAsync(start, MaxConsumers, cancellationToken))
        {
            if (!IsBefore(record, since))
                yield return record;
        }
    }

    public async IAsyncEnumerable<AuditLogRecord> ReadSnapshotAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var snapshot = new AuditSnapshot();
        await foreach (var record in ReadAsync(null, cancellationToken))
        {
            snapshot.Add(record);
            yield return record;
        }

        await FillGapsAsync(snapshot, cancellationToken);
        foreach (var record in snapshot.LateRecords)
            yield return record;
    }

    public async IAsyncEnumerable<AuditLogRecord> FollowAsync(
        DateTimeOffset? since,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var endOffsets = await RequireTopicAsync(cancellationToken);
        AuditLogStart start = since is { } time ? new AuditLogStart.Since(time) : new AuditLogStart.At(endOffsets);
        await foreach (var record in reader.ReadAsync(start, follow: true, cancellationToken))
        {
            if (!IsBefore(record, since))
                yield return record;
        }
    }

    /// <summary>
    /// Earlier records can follow the start offset, because a spool delivers events late, and because the in-memory
    /// broker finds only the start of a batch.
    /// </summary>
    private static bool IsBefore(AuditLogRecord record, DateTimeOffset? since) =>
        since is { } time && record.Timestamp.ToUnixTimeMilliseconds() < time.ToUnixTimeMilliseconds();

    /// <summary>Reads new records until no gap is left, or none was filled for <see cref="GapTimeout"/>.</summary>
    private async Task FillGapsAsync(AuditSnapshot snapshot, CancellationToken cancellationToken)
    {
        var clock = TimeProvider.System;
        var lastProgress = clock.GetTimestamp();
        while (snapshot.HasGaps)
        {
            // Checked before the read, so that a gap is final only after a read that started past the timeout.
            var isLastRead = clock.GetElapsedTime(lastProgress) >= GapTimeout;
            var records = await reader
                .ReadAsync(new AuditLogStart.At(snapshot.NextOffsets), follow: false, cancellationToken)
                .ToListAsync(cancellationToken);
            if (snapshot.FillGaps(records))
                lastProgress = clock.GetTimestamp();
            else if (isLastRead)
                return;
            else
                await Task.Delay(GapPollInterval, clock, cancellationToken);
        }
    }

    /// <summary>Checks that the topic exists.</summary>
    /// <returns>The end offset of each partition, which is the offset after its last record.</returns>
    private async Task<ImmutableDictionary<int, long>> RequireTopicAsync(CancellationToken cancellationToken)
    {
        try
        {
            var endOffsets = await reader.GetEndOffsetsAsync(cancellationToken);
            return endOffsets.IsEmpty ? throw target.NotFound() : endOffsets;
        }
        catch (KafkaException failure)
        {
            throw target.Unreadable(failure);
        }
    }
}
