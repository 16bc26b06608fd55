namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// The rule ids for problems with a repository, its files and its renders, as opposed to problems in the YAML.
/// </summary>
internal static class GitRule
{
    public const string SymbolicLink = "GIT-01";
    public const string FileTooLarge = "GIT-02";
    public const string TooManyFiles = "GIT-03";
    public const string TotalTooLarge = "GIT-04";
    public const string Submodule = "GIT-05";
    public const string TooDeep = "GIT-06";
    public const string ForbiddenNamespace = "GIT-07";
    public const string Unsigned = "GIT-08";
    public const string DuplicateName = "GIT-09";
    public const string MovedBack = "GIT-10";
    public const string RenderFailed = "GIT-20";
    public const string ToolMissing = "GIT-21";
    public const string RenderForbidden = "GIT-22";
    public const string RenderLimit = "GIT-23";
    public const string NotRendered = "GIT-24";
    public const string Alternatives = "GIT-25";
    public const string Ignore = "GIT-26";

    private const int MaxQuotedLength = 200;

    /// <summary>Returns a problem with a file or folder as a whole.</summary>
    public static ManifestError At(string path, string rule, string message) => new(path, 0, 0, null, rule, message);

    /// <summary>Quotes text from the repository for a message, and shortens it.</summary>
    public static string Quote(string text) =>
        text.Length <= MaxQuotedLength
            ? $"\"{text}\""
            : $"\"{string.Concat(text.EnumerateRunes().Take(MaxQuotedLength))}...\"";
}
