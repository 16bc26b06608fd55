using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Cli.Docs;

/// <summary>Reads the reasons from the embedded page that <see cref="Remedies"/> also uses. Thread-safe.</summary>
internal static class ReasonCatalog
{
    /// <summary>Returns one entry for each meaning of each reason, in the order of the page.</summary>
    public static List<ReasonEntry> Load() => [.. Remedies.ReadRows().Select(row => ParseRow(row.Section, row.Cells))];

    private static ReasonEntry ParseRow(string category, OrderedDictionary<string, string> markdown)
    {
        var cells = markdown.ToDictionary(
            cell => cell.Key,
            cell => Remedies.ToPlainText(cell.Value),
            StringComparer.Ordinal
        );
        return new ReasonEntry(
            cells["Reason"],
            category,
            cells.GetValueOrDefault("Condition"),
            cells["Meaning"],
            cells.GetValueOrDefault("Remedy"),
            [.. markdown.Values.SelectMany(Remedies.LinksOf).Distinct(StringComparer.Ordinal)]
        );
    }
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
