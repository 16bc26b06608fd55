namespace GitOpsKafka.Tests.Support;

/// <summary>Queries a projection of the audit log.</summary>
internal static class AuditLogProjectionExtensions
{
    extension(AuditLogProjection projection)
    {
        /// <summary>The requested changes that have no outcome, oldest request first.</summary>
        public ImmutableArray<ChangeHistory> Open =>
            [
                .. projection
                    .Changes.Values.Where(change => change.IsOpen)
                    .OrderBy(change => change.Requested!.Time)
                    .ThenBy(change => change.ChangeId, StringComparer.Ordinal),
            ];
    }
}
