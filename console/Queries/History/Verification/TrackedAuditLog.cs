using System.Runtime.CompilerServices;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Index;

namespace GitOpsKafka.Queries.History.Verification;

/// <summary>Reports the progress of a verification, and records which records it has covered. Not thread-safe.</summary>
/// <param name="ranges">The offsets of the topic before the verification.</param>
/// <param name="indexed">The records that the index had before the verification; null compares nothing.</param>
internal sealed class TrackedAuditLog(
    IAuditLogSource log,
    ImmutableDictionary<int, PartitionRange> ranges,
    RecordHashes? indexed,
    Action<int> reportPercent
) : IAuditLogSource
{
    private const int RecordsPerProgressReport = 1000;

    /// <summary>The records beyond the ranges that the last snapshot included.</summary>
    public HashSet<(int Partition, long Offset)> LateRecords { get; } = [];

    /// <summary>Whether the last snapshot confirmed the indexed records.</summary>
    public bool MatchesIndex { get; private set; }

    public IAsyncEnumerable<AuditLogRecord> ReadAsync(DateTimeOffset? since, CancellationToken cancellationToken) =>
        log.ReadAsync(since, cancellationToken);

    public IAsyncEnumerable<AuditLogRecord> FollowAsync(DateTimeOffset? since, CancellationToken cancellationToken) =>
        log.FollowAsync(since, cancellationToken);

    public async IAsyncEnumerable<AuditLogRecord> ReadSnapshotAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        LateRecords.Clear();
        var total = Math.Max(1, ranges.Values.Sum(range => range.End - range.Start));
        var read = 0L;
        var hashes = new RecordHashes();
        await foreach (var record in log.ReadSnapshotAsync(cancellationToken))
        {
            if (read++ % RecordsPerProgressReport == 0)
                reportPercent((int)Math.Min(99, 100 * read / total));
            if (record.Offset >= ranges.GetValueOrDefault(record.Partition).End)
                LateRecords.Add((record.Partition, record.Offset));
            if (indexed?.Covers(record) == true)
                hashes.Add(record);
            yield return record;
        }

        MatchesIndex = indexed?.EndsWith(hashes) == true;
    }
}
