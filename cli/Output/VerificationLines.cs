using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>Formats a verification result as text. Pure.</summary>
internal static class VerificationLines
{
    public static IEnumerable<StyledLine> Of(AuditLogReport report) =>
        [
            .. TextTable.Of(
                report.Chains,
                ("Producer", chain => chain.Producer),
                ("Events", chain => chain.Count.ToString()),
                ("First", chain => chain.First.ToString()),
                ("Last", chain => chain.Head.Sequence.ToString()),
                ("Head", chain => new StyledText(chain.Head.Chain, Tone.Faint))
            ),
            .. report.Findings.IsEmpty ? [] : report.Findings.Select(Line).Prepend(StyledLine.Empty),
        ];

    /// <summary>Returns a summary such as <c>172 records from 2 producers: intact</c>.</summary>
    public static StyledLine Summary(AuditLogReport report, bool isAnchored)
    {
        var tampering = report.Findings.Count(finding => finding.IsTampering);
        var duplicates = report.Findings.Length - tampering;
        var result = (report.IsIntact, isAnchored) switch
        {
            (false, _) => ($"NOT intact, {Print.Count(tampering, "finding")}", Tone.Error),
            (true, false) => ("consistent, but NOT anchored", Tone.Warning),
            (true, true) => ("intact", Tone.Success),
        };
        return StyledLine.Of(
            (
                $"{Print.Count(report.Records, "record")} from {Print.Count(report.Chains.Length, "producer")}: ",
                Tone.Plain
            ),
            result,
            (duplicates > 0 ? $" ({Print.Count(duplicates, "harmless duplicate")})" : "", Tone.Plain)
        );
    }

    /// <summary>States what a verification without findings has proved.</summary>
    public static string Proof(AuditLogAnchor anchor)
    {
        var evidence = anchor switch
        {
            { HasSignedHeads: true, HasSavedHeads: true } => "the signed checkpoint and the saved heads",
            { HasSignedHeads: true } => "the signed checkpoint",
            { HasSavedHeads: true } => "the saved heads",
            _ => null,
        };
        if (evidence is null)
        {
            return "the hash chains fit together, but anyone who can write to the log could have rebuilt or truncated "
                + "them; to rule that out, pass --checkpoint or --heads, or read the event topic of an installation";
        }

        var proved = $"no event up to {evidence} was altered, removed, inserted or reordered";
        return anchor.NewerEvents == 0
            ? proved
            : $"{proved}; for {Print.Count((int)anchor.NewerEvents, "newer event")}, only the hash chains were checked";
    }

    private static StyledLine Line(AuditLogFinding finding) =>
        StyledLine.Of((finding.Describe(), finding.IsTampering ? Tone.Error : Tone.Faint));
}
