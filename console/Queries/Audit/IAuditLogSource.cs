namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// Reads the audit log from the event topic or from an export. A missing log is an error and is never treated as empty.
/// </summary>
public interface IAuditLogSource
{
    /// <summary>False after a pipe has been read.</summary>
    bool CanReadAgain => true;

    /// <summary>
    /// Reads the records up to the current end of the log, in offset order within each partition. The event topic
    /// merges its partitions by timestamp.
    /// </summary>
    /// <param name="since">Records with an earlier timestamp are skipped; null reads all records.</param>
    IAsyncEnumerable<AuditLogRecord> ReadAsync(DateTimeOffset? since, CancellationToken cancellationToken);

    /// <summary>
    /// Reads all records for verification. A source that is being written to also returns the events that were still in
    /// flight when their successors were read, so that they do not appear as gaps.
    /// </summary>
    IAsyncEnumerable<AuditLogRecord> ReadSnapshotAsync(CancellationToken cancellationToken) =>
        ReadAsync(null, cancellationToken);

    /// <summary>Reads records as they are published, until canceled.</summary>
    /// <param name="since">The time to start from; null reads only new records.</param>
    IAsyncEnumerable<AuditLogRecord> FollowAsync(DateTimeOffset? since, CancellationToken cancellationToken);
}
