namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>Suggests the known word that an author most likely meant.</summary>
public static class WordSuggestion
{
    /// <summary>A longer word is not a typo of a known word. The limit also bounds the work.</summary>
    private const int MaxWordLength = 64;

    /// <summary>
    /// Returns the closest known word, or null if more than a third of the letters differ. The first word wins a tie.
    /// </summary>
    public static string? FindClosest(string word, IEnumerable<string> known) =>
        word.Length is 0 or > MaxWordLength
            ? null
            : known
                .Select(candidate => (Word: candidate, Distance: Distance(word, candidate)))
                .Where(match => match.Distance <= Math.Max(1, Math.Max(word.Length, match.Word.Length) / 3))
                .OrderBy(match => match.Distance)
                .Select(match => match.Word)
                .FirstOrDefault();

    /// <summary>
    /// Returns the closest known flag or key. If there is none, returns one that the word abbreviates or extends, such
    /// as <c>--repository</c> for <c>--repo</c>.
    /// </summary>
    public static string? FindRelated(string word, IReadOnlyCollection<string> known) =>
        FindClosest(word, known)
        ?? known.FirstOrDefault(name => IsPartOf(word, name))
        ?? known.FirstOrDefault(name => IsPartOf(name, word))
        ?? known.FirstOrDefault(name => word.Length > 6 && name.Length > word.Length && IsStartWithTypo(word, name));

    private static bool IsPartOf(string part, string word) =>
        part.TrimStart('-') is { Length: > 3 } letters && word.Contains(letters, StringComparison.OrdinalIgnoreCase);

    private static bool IsStartWithTypo(string start, string word) => Distance(start, word[..(start.Length + 1)]) <= 1;

    /// <summary>
    /// Returns the case-insensitive number of insertions, deletions, substitutions and transpositions of adjacent
    /// letters (optimal string alignment distance).
    /// </summary>
    public static int Distance(string left, string right)
    {
        var (a, b) = (left.ToLowerInvariant(), right.ToLowerInvariant());
        var cost = new int[a.Length + 1, b.Length + 1];
        for (var i = 0; i <= a.Length; i++)
        {
            for (var j = 0; j <= b.Length; j++)
            {
                cost[i, j] =
                    i == 0 || j == 0
                        ? i + j
                        : Math.Min(
                            Math.Min(cost[i - 1, j], cost[i, j - 1]) + 1,
                            cost[i - 1, j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)
                        );
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                    cost[i, j] = Math.Min(cost[i, j], cost[i - 2, j - 2] + 1);
            }
        }

        return cost[a.Length, b.Length];
    }
}
