using System.Collections.Immutable;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// The JSON and YAML form of a verification result. When it is later passed to <c>--heads</c>, it proves that the log
/// was not truncated or rewritten.
/// </summary>
internal sealed record VerificationDocument(
    bool IsIntact,
    int Records,
    ImmutableArray<ProducerChain> Chains,
    ImmutableArray<VerificationDocument.Entry> Findings
)
{
    /// <summary>
    /// Whether the log was compared with signed or saved heads. Only then does it prove to be intact.
    /// </summary>
    public bool IsAnchored { get; init; }

    /// <summary>The number of events after the signed and the saved heads.</summary>
    public long UnanchoredEvents { get; init; }

    /// <summary>Null if the log was selected without an installation and without a checkpoint.</summary>
    public CheckpointResult? Checkpoint { get; init; }

    public static VerificationDocument Of(AuditLogReport report) =>
        new(report.IsIntact, report.Records, report.Chains, [.. report.Findings.Select(Entry.Of)]);

    internal sealed record Entry(string Kind, bool IsTampering, string Description)
    {
        public static Entry Of(AuditLogFinding finding) =>
            new(
                char.ToLowerInvariant(finding.GetType().Name[0]) + finding.GetType().Name[1..],
                finding.IsTampering,
                finding.Describe()
            );
    }
}
