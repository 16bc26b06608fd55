using System.Collections.Immutable;
using System.Text.RegularExpressions;
using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Cli.Docs;

/// <summary>Reads the reasons from the embedded page that <see cref="Remedies"/> also uses. Thread-safe.</summary>
internal static partial class ReasonCatalog
{
    /// <summary>Returns one entry for each meaning of each reason, in the order of the page.</summary>
    public static List<ReasonEntry> Load()
    {
        using var reader = new StreamReader(typeof(Remedies).Assembly.GetManifestResourceStream("reasons.md")!);
        var reasons = new List<ReasonEntry>();
        var category = "";
        string[] headers = [];
        while (reader.ReadLine() is { } line)
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
                category = line[3..];
            else if (line.StartsWith("| Reason |", StringComparison.Ordinal))
                headers = SplitCells(line);
            else if (line.StartsWith("| `", StringComparison.Ordinal))
                reasons.Add(ParseRow(category, headers, line));
        }

        return reasons;
    }

    private static ReasonEntry ParseRow(string category, string[] headers, string row)
    {
        var cells = headers
            .Zip(SplitCells(row))
            .ToDictionary(cell => cell.First, cell => ToPlainText(cell.Second), StringComparer.Ordinal);
        var links = Link().Matches(row).Select(link => ResolveLink(link.Groups["target"].Value));
        return new ReasonEntry(
            cells["Reason"],
            category,
            cells.GetValueOrDefault("Condition"),
            cells["Meaning"],
            cells.GetValueOrDefault("Remedy"),
            [.. links.Distinct(StringComparer.Ordinal)]
        );
    }

    private static string[] SplitCells(string row) => row[2..^2].Split(" | ");

    private static string ToPlainText(string markdown) =>
        Link().Replace(markdown, "${text}").Replace("`", "", StringComparison.Ordinal);

    private static string ResolveLink(string target)
    {
        if (target.StartsWith('#'))
            return $"reference/reasons.md{target}";
        return target.StartsWith("../", StringComparison.Ordinal) ? target[3..] : $"reference/{target}";
    }

    [GeneratedRegex(@"\[(?<text>[^\]]+)\]\((?<target>[^)]+)\)", RegexOptions.ExplicitCapture)]
    private static partial Regex Link();
}

/// <summary>One meaning of a reason, as plain text. Immutable.</summary>
/// <param name="Condition">The health condition and its status; null for the other categories.</param>
/// <param name="Remedy">Null if the reason only reports readiness or progress.</param>
/// <param name="Links">The pages that the meaning and the remedy refer to, relative to <c>docs</c>.</param>
internal sealed record ReasonEntry(
    string Name,
    string Category,
    string? Condition,
    string Meaning,
    string? Remedy,
    ImmutableArray<string> Links
);
