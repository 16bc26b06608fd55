using System.Text.RegularExpressions;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>
/// Looks up the remedy for a reason in the embedded copy of <c>docs/reference/reasons.md</c>. A test checks that this
/// page lists every reason, so a new reason needs no edit here. Thread-safe.
/// </summary>
internal static partial class Remedies
{
    public const string Failures = "Failures and waits";
    public const string Blocks = "Blocked changes";
    public const string ExternalClusters = "External clusters";
    public const string Sources = "Git sources";
    public const string HealthChecks = "Cluster health";

    /// <summary>The reasons in this section are unique, and occur both as blocks and as failures.</summary>
    private const string PoliciesAndGroups = "Policies and groups";

    private const string Mirrors = "Mirrors";

    private static readonly Lazy<Dictionary<(string Section, string Reason), string>> Table = new(Load);

    /// <summary>Returns the remedy in the first section that lists the reason, or null if there is none.</summary>
    public static string? Find(string reason, params ReadOnlySpan<string> sections)
    {
        foreach (var section in sections)
        {
            if (Table.Value.TryGetValue((section, reason), out var remedy))
                return remedy;
        }

        return Table.Value.GetValueOrDefault((PoliciesAndGroups, reason))
            ?? Table.Value.GetValueOrDefault((Mirrors, reason));
    }

    /// <summary>Returns the rows of all tables in the order of the page, with their Markdown cells by header.</summary>
    public static IEnumerable<(string Section, OrderedDictionary<string, string> Cells)> ReadRows()
    {
        using var reader = new StreamReader(typeof(Remedies).Assembly.GetManifestResourceStream("reasons.md")!);
        var section = "";
        string[] headers = [];
        while (reader.ReadLine() is { } line)
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
                section = line[3..];
            else if (line.StartsWith("| Reason |", StringComparison.Ordinal))
                headers = SplitCells(line);
            else if (line.StartsWith("| `", StringComparison.Ordinal))
                yield return (section, CellsOf(headers, line));
        }
    }

    /// <summary>Replaces each link with its text, and removes the code formatting.</summary>
    public static string ToPlainText(string markdown) =>
        Link().Replace(markdown, "${text}").Replace("`", "", StringComparison.Ordinal);

    /// <summary>Returns the pages that a cell links to, relative to <c>docs</c>.</summary>
    public static IEnumerable<string> LinksOf(string markdown) => Link().Matches(markdown).Select(PageOf);

    private static Dictionary<(string Section, string Reason), string> Load()
    {
        var remedies = new Dictionary<(string Section, string Reason), string>();
        foreach (var (section, cells) in ReadRows())
        {
            if (cells.TryGetValue("Remedy", out var remedy))
                remedies.TryAdd((section, ToPlainText(cells["Reason"])), ToPlainText(Link().Replace(remedy, Describe)));
        }

        return remedies;
    }

    private static OrderedDictionary<string, string> CellsOf(string[] headers, string row) =>
        new(headers.Zip(SplitCells(row), KeyValuePair.Create), StringComparer.Ordinal);

    private static string[] SplitCells(string row) => row[2..^2].Split(" | ");

    private static string Describe(Match link) =>
        $"{link.Groups["text"].Value} (see 'gitopskafka docs {PageOf(link)}')";

    private static string PageOf(Match link)
    {
        var target = link.Groups["target"].Value;
        if (target.StartsWith('#'))
            return $"reference/reasons.md{target}";
        return target.StartsWith("../", StringComparison.Ordinal) ? target[3..] : $"reference/{target}";
    }

    [GeneratedRegex(@"\[(?<text>[^\]]+)\]\((?<target>[^)]+)\)", RegexOptions.ExplicitCapture)]
    private static partial Regex Link();
}
