using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>The branches that a repository advertises. Immutable.</summary>
/// <param name="Head">The branch that HEAD points to; null if it points to none.</param>
/// <param name="Branches">The commit SHA of each branch, by short name.</param>
internal sealed record RemoteRefs(string? Head, IReadOnlyDictionary<string, string> Branches)
{
    private const string BranchPrefix = "refs/heads/";

    /// <param name="refs">The name and SHA of each advertised reference.</param>
    /// <param name="headTarget">The full name of the reference that HEAD points to; null if unknown.</param>
    public static RemoteRefs From(IEnumerable<KeyValuePair<string, string>> refs, string? headTarget) =>
        new(
            ShortName(headTarget),
            refs.Where(entry => ShortName(entry.Key) is not null)
                .ToDictionary(entry => ShortName(entry.Key)!, entry => entry.Value, StringComparer.Ordinal)
        );

    /// <summary>Returns the tip of the branch, or of the repository's default branch if no branch is given.</summary>
    /// <exception cref="DesiredSourceException">
    /// The repository has no commits, no such branch, or no default branch.
    /// </exception>
    public BranchTip GetTip(string? branch, string repository)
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
            ? new BranchTip(name, sha)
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

/// <summary>A branch and the commit that it points to.</summary>
internal sealed record BranchTip(string Branch, string Sha);
