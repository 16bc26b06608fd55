namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>Interprets the values of <see cref="Commit.Branch"/>. Pure.</summary>
public static class GitRefs
{
    public const string TagPrefix = "refs/tags/";

    public const string Head = "HEAD";

    /// <returns>The short name of the tag; null if the reference is not a tag.</returns>
    public static string? TagOf(string reference) =>
        reference.StartsWith(TagPrefix, StringComparison.Ordinal) ? reference[TagPrefix.Length..] : null;

    public static bool IsBranch(string reference) => reference != Head && IsBranchOrHead(reference);

    public static bool IsBranchOrHead(string reference) => TagOf(reference) is null && !IsSha(reference);

    public static bool IsSha(string text) => text.Length == 40 && text.All(char.IsAsciiHexDigitLower);
}
