using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>An in-memory audit log. Following it stops after the last record.</summary>
internal sealed class AuditLogSourceFake(IReadOnlyCollection<AuditLogRecord> records) : IAuditLogSource
{
    public IAsyncEnumerable<AuditLogRecord> ReadAsync(DateTimeOffset? since, CancellationToken cancellationToken) =>
        records.Where(record => since is null || record.Timestamp >= since).ToAsyncEnumerable();

    public IAsyncEnumerable<AuditLogRecord> FollowAsync(DateTimeOffset? since, CancellationToken cancellationToken) =>
        ReadAsync(since, cancellationToken);
}
