namespace GitOpsKafka.Core.Events;

/// <summary>The result of verifying the whole audit log. Immutable.</summary>
/// <param name="Records">The number of records that were checked.</param>
/// <param name="Chains">The chains, sorted by producer (ordinal).</param>
/// <param name="Findings">
/// The findings, ordered first by producer chain and then by partition. Empty if the audit log is as it was published.
/// </param>
public sealed record AuditLogReport(
    int Records,
    ImmutableArray<ProducerChain> Chains,
    ImmutableArray<AuditLogFinding> Findings
)
{
    /// <summary>Whether no event was altered, lost, inserted or reordered. Harmless duplicates are allowed.</summary>
    public bool IsIntact => !Findings.Any(finding => finding.IsTampering);
}

/// <summary>A summary of the chain of one producer. Immutable.</summary>
/// <param name="First">The lowest sequence number.</param>
/// <param name="Count">The number of links, without duplicates and inserted events.</param>
/// <param name="Head">
/// The newest link. If it is stored elsewhere, it later proves that the tail was not truncated or rewritten.
/// </param>
public sealed record ProducerChain(string Producer, long First, long Count, ChainHead Head);
