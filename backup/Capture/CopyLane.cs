using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Fetches partitions and writes their records as blocks. It finishes a block before it turns to the next partition,
/// so its memory does not depend on the number of partitions. Not thread-safe.
/// </summary>
internal sealed class CopyLane(ClusterClient client, CaptureMetrics metrics, TimeProvider time) : IDisposable
{
    private readonly PartitionFetcher _fetcher = new(client, time);
    private readonly BlockBuilder _block = new();

    /// <param name="duration">The time after which no further fetch starts.</param>
    /// <param name="limiter">Null for no limit.</param>
    public async Task<CopyResult> CopyAsync(
        IReadOnlyList<CopyTask> tasks,
        PackWriter packs,
        TimeSpan duration,
        ByteRateLimiter? limiter,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        var reads = tasks.ToDictionary(CreateRead);
        _block.Clear();
        _fetcher.Limiter = limiter;
        _fetcher.ShouldStop = () => time.GetElapsedTime(startedAt) >= duration;
        await _fetcher.ReadAsync(reads.Keys.Where(read => !reads[read].IsPendingBase), WriteAsync, cancellationToken);

        // A checkpoint does not need the new bases, so they delay it by at most half of the round.
        _fetcher.ShouldStop = () => time.GetElapsedTime(startedAt) >= duration / 2;
        await _fetcher.ReadAsync(reads.Keys.Where(read => reads[read].IsPendingBase), WriteAsync, cancellationToken);

        var references = await packs.CompleteAsync(cancellationToken);
        metrics.CountCopied(references.Sum(pack => pack.Records), packs.RawBytes, references.Sum(pack => pack.Size));
        return new CopyResult(references, [.. reads.Select(entry => ToOutcome(entry.Value, entry.Key))]);

        async ValueTask WriteAsync(PartitionRead read, RecordCursor cursor)
        {
            var task = reads[read];
            while (_block.Fill(cursor, packs.AllowsBatches))
                await packs.AddAsync(task.History, task.RetentionClass, _block, cancellationToken);
        }
    }

    public void Dispose() => _fetcher.Dispose();

    private static PartitionRead CreateRead(CopyTask task) =>
        new(task.Partition, task.From, task.End)
        {
            LastEpoch = task.LastEpoch ?? PartitionRead.UnknownEpoch,
            IsCompacted = task.RetentionClass == RetentionClass.Compacted,
        };

    private static CopyOutcome ToOutcome(CopyTask task, PartitionRead read) =>
        new(task.History, read.Position)
        {
            LastEpoch = read.LastEpoch < 0 ? null : read.LastEpoch,
            LastBatch = read.LastBatch is { } batch ? BatchIdentity.Of(batch) : null,
            Gaps = read.Gaps.ConvertAll(gap => new OffsetRange(gap.From, gap.To)),
            HasCompactedOffsets = read.HasCompactedOffsets,
            IsTruncated = read.IsTruncated,
            Failure = read.Failure,
        };
}
