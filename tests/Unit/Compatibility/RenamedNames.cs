using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>Reads the changelog's tables of removed flags and keys.</summary>
internal static class RenamedNames
{
    /// <summary>The cells of each row without backticks: the removed names, the replacement and any commands.</summary>
    private static readonly string[][] Rows =
    [
        .. File.ReadLines(Path.Combine(Checkout.Root, "CHANGELOG.md"))
            .SkipWhile(line => line != "### Removed flags and keys")
            .Skip(1)
            .TakeWhile(line => !line.StartsWith('#'))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(line => line.Replace("`", "").Trim('|').Split('|', StringSplitOptions.TrimEntries)),
    ];

    /// <param name="line">A line of <see cref="PublicInterface"/>.</param>
    public static bool HasUpgradeStep(string line) =>
        Rows.Any(row =>
            row is [var flag, _, var commands]
                ? commands.Split(", ").Any(command => IsFlagOf(line, command, flag))
                : row[0].Split(", ").Any(key => line.EndsWith($" {key}", StringComparison.Ordinal))
        );

    private static bool IsFlagOf(string line, string command, string flag) =>
        line.StartsWith("flag ", StringComparison.Ordinal)
        && $"{line} ".Contains($" {command} {flag} ", StringComparison.Ordinal);
}
