using GitOpsKafka.Clients.AuditCheckpoints;

namespace GitOpsKafka.Queries.Audit;

/// <summary>Verifies an audit log against a signed audit checkpoint.</summary>
public static class CheckpointVerification
{
    /// <summary>
    /// Verifies the signature, and then the log with the signed heads. An invalid checkpoint is a finding. An
    /// unavailable checkpoint is a finding only if keys are pinned, because the caller then expects a checkpoint.
    /// </summary>
    /// <param name="savedHeads">The heads of an earlier report, which the chains must also contain.</param>
    /// <param name="evidence">Null to verify only the log, in which case the result has no checkpoint.</param>
    /// <exception cref="AuditLogException">The log cannot be read.</exception>
    public static async Task<(AuditLogReport Report, CheckpointResult? Checkpoint)> VerifyAsync(
        IAuditLogSource auditLog,
        IReadOnlyCollection<ChainHead> savedHeads,
        CheckpointEvidence? evidence,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (evidence is null)
            return (await AuditLogVerification.VerifyAsync(auditLog, savedHeads, null, cancellationToken), null);
        var (checkpoint, result) = Open(evidence);
        if (checkpoint is null)
        {
            var plain = await AuditLogVerification.VerifyAsync(auditLog, savedHeads, null, cancellationToken);
            if (result.Status == CheckpointResult.Unavailable && evidence.PinnedKeys is null)
                return (plain, result);
            var finding = new AuditLogFinding.InvalidCheckpoint(result.Reason!);
            return (plain with { Findings = plain.Findings.Add(finding) }, result);
        }

        // Nothing expires from an export, and a checkpoint is at most one refresh older than its export.
        var readAt = now;
        if (evidence.IsForExport && now - checkpoint.SignedAt > AuditCheckpoint.RefreshInterval)
            readAt = checkpoint.SignedAt + AuditCheckpoint.RefreshInterval;
        var heads = checkpoint.HeadsAt(readAt).Select(head => head.ToChainHead()).ToList();
        var cutoff = checkpoint.ExpiredBefore(readAt);
        var expiry = cutoff is { } time ? new ExpiredRecords(time) : null;
        var report = await AuditLogVerification.VerifyAsync(
            auditLog,
            [.. savedHeads.Union(heads)],
            record => expiry?.Add(record),
            cancellationToken
        );
        if (expiry is not null)
            report = report with { Findings = report.Findings.RemoveAll(expiry.Explains) };
        var unsigned = CountUnsigned(report.Chains, heads);
        return (report, result with { Heads = heads, UnsignedEvents = unsigned, ExpiredBefore = cutoff });
    }

    /// <summary>Returns the number of events after the signed heads.</summary>
    internal static long CountUnsigned(IEnumerable<ProducerChain> chains, IEnumerable<ChainHead> signedHeads)
    {
        var signed = signedHeads.ToLookup(head => head.Producer, head => head.Sequence, StringComparer.Ordinal);
        return chains.Sum(chain =>
            Math.Clamp(chain.Head.Sequence - signed[chain.Producer].DefaultIfEmpty().Max(), 0, chain.Count)
        );
    }

    /// <summary>Verifies the signature. The checkpoint is null unless it is valid.</summary>
    internal static (AuditCheckpoint? Checkpoint, CheckpointResult Result) Open(CheckpointEvidence evidence)
    {
        if (evidence.Signed is null)
            return (null, new CheckpointResult(CheckpointResult.Unavailable) { Reason = evidence.Absence });
        try
        {
            var (checkpoint, key) = evidence.Signed.Verify(evidence.PinnedKeys);
            var result = new CheckpointResult(CheckpointResult.Valid)
            {
                SignedAt = checkpoint.SignedAt,
                Since = checkpoint.Since,
                KeyFingerprint = key.Fingerprint,
                IsKeyPinned = evidence.PinnedKeys is not null,
            };
            return (checkpoint, result);
        }
        catch (AuditCheckpointException failure)
        {
            var status = failure.IsNewerFormat ? CheckpointResult.Unavailable : CheckpointResult.Invalid;
            return (null, new CheckpointResult(status) { Reason = failure.Message });
        }
    }
}
