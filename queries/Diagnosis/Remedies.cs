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

    private static Dictionary<(string Section, string Reason), string> Load()
    {
        using var reader = new StreamReader(typeof(Remedies).Assembly.GetManifestResourceStream("reasons.md")!);
        var remedies = new Dictionary<(string Section, string Reason), string>();
        var section = "";
        while (reader.ReadLine() is { } line)
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
                section = line[3..];
            else if (Row().Match(line) is { Success: true } row)
                remedies.TryAdd((section, row.Groups["reason"].Value), ToPlainText(row.Groups["remedy"].Value));
        }

        return remedies;
    }

    /// <summary>Replaces each link with its text and the path of the page, and removes the code formatting.</summary>
    private static string ToPlainText(string markdown) =>
        Link().Replace(markdown, DescribeLink).Replace("`", "", StringComparison.Ordinal);

    private static string DescribeLink(Match link)
    {
        var target = link.Groups["target"].Value;
        var page = target.StartsWith("../", StringComparison.Ordinal) ? target[3..] : $"reference/{target}";
        return $"{link.Groups["text"].Value} (see 'gitopskafka docs {page}')";
    }

    [GeneratedRegex(@"^\| `(?<reason>\w+)` \|.+ \| (?<remedy>[^|]+) \|$", RegexOptions.ExplicitCapture)]
    private static partial Regex Row();

    [GeneratedRegex(@"\[(?<text>[^\]]+)\]\((?<target>[^)]+)\)", RegexOptions.ExplicitCapture)]
    private static partial Regex Link();
}
