namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// The chain heads from outside the log with which a verification compared it. Without any, the verification proves
/// only that the chains are consistent, and anyone who can write to the log can build consistent chains. Immutable.
/// </summary>
/// <param name="HasSignedHeads">Whether a valid audit checkpoint contributed at least one head.</param>
/// <param name="HasSavedHeads">Whether an earlier report contributed at least one head.</param>
/// <param name="NewerEvents">The number of events after all these heads, whose removal would not be detected.</param>
public sealed record AuditLogAnchor(bool HasSignedHeads, bool HasSavedHeads, long NewerEvents)
{
    public bool Exists => HasSignedHeads || HasSavedHeads;

    public static AuditLogAnchor Of(
        AuditLogReport report,
        IReadOnlyCollection<ChainHead> signedHeads,
        IReadOnlyCollection<ChainHead> savedHeads
    ) =>
        new(
            signedHeads.Count > 0,
            savedHeads.Count > 0,
            CheckpointVerification.CountUnsigned(report.Chains, signedHeads.Concat(savedHeads))
        );
}
