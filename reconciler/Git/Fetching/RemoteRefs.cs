namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>The references that a repository advertises. Immutable.</summary>
/// <param name="All">The object of each reference, by its advertised name.</param>
/// <param name="HeadTarget">The full name of the reference that HEAD points to; null if unknown.</param>
internal sealed record RemoteRefs(IReadOnlyDictionary<string, string> All, string? HeadTarget)
{
    /// <summary>Ends the name of the additional entry that gives the final target of an annotated tag.</summary>
    public const string PeeledSuffix = "^{}";

    private const string BranchPrefix = "refs/heads/";

    /// <summary>The branch that HEAD points to; null if it points to none.</summary>
    public string? Head => ShortName(HeadTarget);

    /// <summary>The commit SHA of each branch, by short name.</summary>
    public IReadOnlyDictionary<string, string> Branches { get; } =
        All.Where(entry => ShortName(entry.Key) is not null)
            .ToDictionary(entry => ShortName(entry.Key)!, entry => entry.Value, StringComparer.Ordinal);

    /// <summary>The short names of the tags.</summary>
    public IEnumerable<string> Tags =>
        All
            .Keys.Where(name => !name.EndsWith(PeeledSuffix, StringComparison.Ordinal))
            .Select(GitRefs.TagOf)
            .OfType<string>();

    /// <summary>Returns the SHA of the final target of a tag that exists.</summary>
    public string TargetOf(string tag) =>
        All.GetValueOrDefault(GitRefs.TagPrefix + tag + PeeledSuffix) ?? All[GitRefs.TagPrefix + tag];

    /// <summary>Returns the tip of the branch, or of the repository's default branch if no branch is given.</summary>
    /// <exception cref="DesiredSourceException">
    /// The repository has no commits, no such branch, or no default branch.
    /// </exception>
    public RemoteTip GetTip(string? branch, string repository)
    {
        if (Branches.Count == 0)
            throw new DesiredSourceException(
                GitReason.RepositoryEmpty,
                $"{repository}: the repository has no commits: push a commit"
            );
        if ((branch ?? Head) is not { } name)
            throw new DesiredSourceException(
                GitReason.BranchNotFound,
                $"{repository}: HEAD does not point to a branch: set Branch to one of {ListBranchNames()}"
            );
        return Branches.TryGetValue(name, out var sha)
            ? new RemoteTip(name, sha) { IsBranch = true }
            : throw new DesiredSourceException(
                GitReason.BranchNotFound,
                $"{repository}: there is no branch \"{name}\": push it, or set Branch to one of {ListBranchNames()}"
            );
    }

    private static string? ShortName(string? reference) =>
        reference is not null && reference.StartsWith(BranchPrefix, StringComparison.Ordinal)
            ? reference[BranchPrefix.Length..]
            : null;

    private string ListBranchNames()
    {
        const int maxListed = 10;
        var names = Branches.Keys.Order(StringComparer.Ordinal).Take(maxListed);
        return string.Join(", ", names) + (Branches.Count > maxListed ? $" and {Branches.Count - maxListed} more" : "");
    }
}
