using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// The JSON and YAML form of a verification result. When it is later passed to <c>--heads</c>, it proves that the log
/// was not truncated or rewritten.
/// </summary>
internal static class VerificationDocument
{
    /// <param name="checkpoint">Null if the log was selected without an installation and without a checkpoint.</param>
    public static object Of(AuditLogReport report, AuditLogAnchor anchor, CheckpointResult? checkpoint) =>
        new
        {
            isIntact = report.IsIntact,
            records = report.Records,
            chains = report.Chains,
            findings = report.Findings.Select(finding => new
            {
                kind = char.ToLowerInvariant(finding.GetType().Name[0]) + finding.GetType().Name[1..],
                isTampering = finding.IsTampering,
                description = finding.Describe(),
            }),
            // Whether the log was compared with signed or saved heads. Only then does it prove to be intact.
            isAnchored = anchor.Exists,
            // The number of events after the signed and the saved heads.
            unanchoredEvents = anchor.NewerEvents,
            checkpoint,
        };

    /// <summary>The part of the document that <c>--heads</c> reads.</summary>
    internal sealed record Saved(ImmutableArray<ProducerChain> Chains);
}
