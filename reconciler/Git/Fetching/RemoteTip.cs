using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>The reference that a source has selected, and the object that it points to. Immutable.</summary>
/// <param name="Name">The value for <see cref="Core.Planning.Commits.Commit.Branch"/>.</param>
/// <param name="Sha">A commit, or the object of an annotated tag.</param>
internal sealed record RemoteTip(string Name, string Sha)
{
    public bool IsBranch { get; init; }

    /// <summary>The short name of the tag; null for any other reference.</summary>
    public string? Tag => GitRefs.TagOf(Name);

    /// <summary>Returns the commit in the local copy, through any number of annotated tags.</summary>
    /// <exception cref="DesiredSourceException">The target is a file or a folder.</exception>
    /// <exception cref="NotFoundException">The copy lacks the object.</exception>
    public Commit Peel(Repository repository)
    {
        var target = repository.Lookup(new ObjectId(Sha));
        while (target is TagAnnotation annotation)
            target = annotation.Target;
        return target switch
        {
            Commit commit => commit,
            null => throw new NotFoundException($"commit {Sha} is missing"),
            _ => throw new DesiredSourceException(
                Tag is null ? GitReason.CommitNotFound : GitReason.TagNotFound,
                $"{Name} refers to a file or a folder: use a commit, or a tag of a commit"
            ),
        };
    }
}
