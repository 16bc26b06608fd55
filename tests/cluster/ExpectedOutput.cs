using System.Text.RegularExpressions;

namespace GitOpsKafka.TestCluster;

/// <summary>Compares the output that a page of the manual shows with the output of a real run. Pure.</summary>
public static partial class ExpectedOutput
{
    /// <summary>
    /// Returns the first line of <paramref name="shown"/> that <paramref name="actual"/> lacks, or null if it has all
    /// lines in the same order. The actual output may have more lines. An ellipsis stands for any text, and times, ids,
    /// durations and column widths may differ.
    /// </summary>
    public static string? FindMissingLine(string shown, string actual)
    {
        var actualLines = actual.Split('\n').Select(Normalize).ToList();
        var next = 0;
        foreach (var line in shown.Split('\n').Where(line => line.Trim() is not ("" or "…")))
        {
            var pattern = $"^{string.Join(".*", Normalize(line).Split('…').Select(Regex.Escape))}$";
            next = actualLines.FindIndex(next, candidate => Regex.IsMatch(candidate, pattern)) + 1;
            if (next == 0)
            {
                return line;
            }
        }

        return null;
    }

    private static string Normalize(string line) => Spaces().Replace(VaryingValue().Replace(line, "*"), " ").Trim();

    [GeneratedRegex(@"\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ|\b[0-9a-f]{8}\b|\b(?:\d+(?:\.\d+)?[hms])+\b")]
    private static partial Regex VaryingValue();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
