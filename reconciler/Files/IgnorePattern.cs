namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// One line of a <c>.sourceignore</c> file. Immutable. Syntax: https://git-scm.com/docs/gitignore#_pattern_format.
/// </summary>
internal sealed class IgnorePattern(string[] segments, int depth, bool matchesFoldersOnly, bool isNegated)
{
    private const string AnyFolders = "**";

    /// <summary>Whether the line starts with <c>!</c> and includes what an earlier line excludes.</summary>
    public bool IsNegated => isNegated;

    /// <summary>Parses a line. Returns null for a blank line or a comment.</summary>
    /// <param name="depth">The number of segments in the path of the folder that holds the file.</param>
    public static IgnorePattern? Parse(string line, int depth)
    {
        var text = line.TrimEnd(' ', '\t');
        if (text.EndsWith('\\') && text.Length < line.Length)
            text = line[..(text.Length + 1)];
        if (text.StartsWith('#'))
            return null;
        var hasNegation = text.StartsWith('!');
        if (hasNegation)
            text = text[1..];
        var parts = text.Split('/', StringSplitOptions.RemoveEmptyEntries).ToList();
        if (parts.Count == 0)
            return null;
        // A trailing ** matches everything inside the folder, but not the folder itself.
        if (parts[^1] == AnyFolders)
            parts.Add("*");
        if (!text.TrimEnd('/').Contains('/', StringComparison.Ordinal))
            parts.Insert(0, AnyFolders);
        return new IgnorePattern([.. parts], depth, text.EndsWith('/'), hasNegation);
    }

    /// <param name="path">
    /// The segments of a path below the folder that holds the file, from the repository root.
    /// </param>
    public bool Matches(string[] path, bool isFolder)
    {
        if (matchesFoldersOnly && !isFolder)
            return false;

        // Only the most recent wildcard is retried, so the cost is at most quadratic for any pattern.
        var next = 0;
        var retryPattern = -1;
        var retryPath = 0;
        for (var at = depth; at < path.Length; )
        {
            if (next < segments.Length && segments[next] == AnyFolders)
            {
                retryPattern = ++next;
                retryPath = at;
            }
            else if (next < segments.Length && MatchesName(segments[next], path[at]))
            {
                next++;
                at++;
            }
            else if (retryPattern >= 0)
            {
                next = retryPattern;
                at = ++retryPath;
            }
            else
            {
                return false;
            }
        }

        return next == segments.Length;
    }

    private static bool MatchesName(string pattern, string name)
    {
        var next = 0;
        var retryPattern = -1;
        var retryName = 0;
        for (var at = 0; at < name.Length; )
        {
            if (next < pattern.Length && pattern[next] == '*')
            {
                retryPattern = ++next;
                retryName = at;
                continue;
            }

            var length = MatchCharacter(pattern.AsSpan(next), name[at]);
            if (length > 0)
            {
                next += length;
                at++;
            }
            else if (retryPattern >= 0)
            {
                next = retryPattern;
                at = ++retryName;
            }
            else
            {
                return false;
            }
        }

        return !pattern.AsSpan(next).ContainsAnyExcept('*');
    }

    /// <summary>
    /// Returns the length of the pattern's first element if it matches the character, and otherwise 0.
    /// </summary>
    private static int MatchCharacter(ReadOnlySpan<char> pattern, char character) =>
        pattern switch
        {
            [] => 0,
            ['?', ..] => 1,
            ['\\', var escaped, ..] => escaped == character ? 2 : 0,
            ['[', ..] => MatchRange(pattern, character),
            [var literal, ..] => literal == character ? 1 : 0,
        };

    private static int MatchRange(ReadOnlySpan<char> pattern, char character)
    {
        var isComplement = pattern is ['[', '!' or '^', ..];
        var first = isComplement ? 2 : 1;
        var isListed = false;
        for (var at = first; at < pattern.Length; at++)
        {
            if (pattern[at] == ']' && at > first)
                return isListed != isComplement ? at + 1 : 0;
            if (pattern[at] == '\\' && at + 1 < pattern.Length)
                at++;
            var low = pattern[at];
            if (at + 2 < pattern.Length && pattern[at + 1] == '-' && pattern[at + 2] != ']')
                at += 2;
            isListed |= low <= character && character <= pattern[at];
        }

        return 0;
    }
}
