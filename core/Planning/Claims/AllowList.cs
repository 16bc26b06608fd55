using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>Compares lists that allow everything while they are empty. Pure.</summary>
internal static class AllowList
{
    /// <summary>Returns whether the new list may no longer allow something. Entries are compared as text.</summary>
    public static bool IsNarrowed(IReadOnlyList<string> before, IReadOnlyList<string> after) =>
        after.Count > 0 && (before.Count == 0 || before.Except(after, StringComparer.Ordinal).Any());

    /// <summary>
    /// Returns whether the new selection may no longer match a name. A pattern that matches the text of another pattern
    /// also matches all of its names.
    /// </summary>
    public static bool IsNarrowed(NameSelection before, NameSelection after) =>
        !before.Include.DefaultIfEmpty("*").All(pattern => Covers(after.Include.DefaultIfEmpty("*"), pattern))
        || !after.Exclude.All(pattern => Covers(before.Exclude, pattern));

    private static bool Covers(IEnumerable<string> patterns, string other) =>
        patterns.Any(pattern => NamePattern.Matches(pattern, other));
}
