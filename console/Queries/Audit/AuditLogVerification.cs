namespace GitOpsKafka.Queries.Audit;

/// <summary>Verifies the hash chains of an audit log.</summary>
public static class AuditLogVerification
{
    /// <summary>Verifies a snapshot of the log. A duplicate event makes it read the log more than once.</summary>
    /// <param name="savedHeads">The heads of an earlier report, which the chains must still contain.</param>
    /// <param name="observe">Receives each record of each read.</param>
    /// <exception cref="AuditLogException">The log cannot be read.</exception>
    public static async Task<AuditLogReport> VerifyAsync(
        IAuditLogSource auditLog,
        IReadOnlyCollection<ChainHead> savedHeads,
        Action<AuditLogRecord>? observe,
        CancellationToken cancellationToken
    )
    {
        var verifier = new AuditLogVerifier(savedHeads);
        while (true)
        {
            await foreach (var record in auditLog.ReadSnapshotAsync(cancellationToken))
            {
                verifier.Add(record);
                observe?.Invoke(record);
            }

            if (verifier.CreateReport() is { } report)
                return report;
            verifier = verifier.ForNextPass();
        }
    }
}
