using System.Collections.Immutable;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Cli.Output;

/// <summary>Formats a verification result as text. Pure.</summary>
internal static class VerificationLines
{
    public static IEnumerable<StyledLine> Of(AuditLogReport report) =>
        [
            .. new TextTable("Producer", "Events", "First", "Last", "Head").Lines([.. report.Chains.Select(Row)]),
            .. report.Findings.IsEmpty ? [] : report.Findings.Select(Line).Prepend(StyledLine.Empty),
        ];

    /// <summary>Returns a summary such as <c>172 records from 2 producers: intact</c>.</summary>
    public static StyledLine Summary(AuditLogReport report)
    {
        var tampering = report.Findings.Count(finding => finding.IsTampering);
        var duplicates = report.Findings.Length - tampering;
        return StyledLine.Of(
            (
                $"{Print.Count(report.Records, "record")} from {Print.Count(report.Chains.Length, "producer")}: ",
                Tone.Plain
            ),
            (
                report.IsIntact ? "intact" : $"NOT intact, {Print.Count(tampering, "finding")}",
                report.IsIntact ? Tone.Success : Tone.Error
            ),
            (duplicates > 0 ? $" ({Print.Count(duplicates, "harmless duplicate")})" : "", Tone.Plain)
        );
    }

    private static ImmutableArray<StyledText> Row(ProducerChain chain) =>
        [
            chain.Producer,
            chain.Count.ToString(),
            chain.First.ToString(),
            chain.Head.Sequence.ToString(),
            new StyledText(chain.Head.Chain, Tone.Faint),
        ];

    private static StyledLine Line(AuditLogFinding finding) =>
        StyledLine.Of((finding.Describe(), finding.IsTampering ? Tone.Error : Tone.Faint));
}
