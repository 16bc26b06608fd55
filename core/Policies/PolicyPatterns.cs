using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Policies;

/// <summary>Matches the name patterns of policies in linear time. Thread-safe.</summary>
internal static class PolicyPatterns
{
    private const int MaxCached = 1_024;
    private const RegexOptions Options = RegexOptions.NonBacktracking | RegexOptions.CultureInvariant;

    // Building an automaton takes milliseconds, which is longer than a whole admission review.
    private static readonly ConcurrentDictionary<string, (Regex? Regex, string? Problem)> Cache = [];

    /// <summary>Returns whether the whole name matches. An invalid pattern matches nothing.</summary>
    public static bool Matches(string pattern, string name) => Get(pattern).Regex?.IsMatch(name) == true;

    /// <summary>Returns why a pattern is invalid, or null if it is valid.</summary>
    public static string? FindProblem(string pattern) => Get(pattern).Problem;

    private static (Regex? Regex, string? Problem) Get(string pattern)
    {
        if (Cache.TryGetValue(pattern, out var cached))
            return cached;

        if (Cache.Count >= MaxCached)
            Cache.Clear();
        return Cache[pattern] = Build(pattern);
    }

    private static (Regex? Regex, string? Problem) Build(string pattern)
    {
        try
        {
            // Parsed alone, a pattern such as "a)|(b" cannot leave the group that anchors it.
            _ = new Regex(pattern, RegexOptions.None, Regex.InfiniteMatchTimeout);
            return (new Regex($@"\A(?:{pattern})\z", Options, Regex.InfiniteMatchTimeout), null);
        }
        catch (RegexParseException invalid)
        {
            return (null, $"is not a regular expression ({invalid.Error} at position {invalid.Offset})");
        }
        catch (NotSupportedException)
        {
            return (null, "must not have lookarounds, backreferences or very large repetitions");
        }
    }
}
