using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>The files of a source in its recent commits, while the repository is open. Not thread-safe.</summary>
/// <param name="commits">Newest first. The age of a commit is its index.</param>
/// <param name="root">The repository root in the newest commit, which may be a working tree.</param>
/// <param name="paths">The folders of the source, from the repository root.</param>
internal sealed class SourceHistory(
    Repository repository,
    ImmutableArray<PastCommit> commits,
    RepositoryEntry root,
    IReadOnlyList<string> paths
)
{
    private readonly Dictionary<int, RepositoryEntry?> _roots = new() { [0] = root };

    public ImmutableArray<PastCommit> Commits => commits;

    public RepositoryEntry Root => _roots[0]!;

    public IReadOnlyList<string> Paths => paths;

    /// <summary>The paths in a working tree that Git ignores.</summary>
    public IReadOnlySet<string> Untracked { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>Returns whether a commit has an accepted signature, so that tools may run on it.</summary>
    public Func<Commit, bool> Verify { get; init; } = _ => true;

    public bool IsTrusted(int age) => CommitAt(age) is { } commit && Verify(commit);

    /// <summary>Returns the entry at a path without following links, or null.</summary>
    public static RepositoryEntry? Find(RepositoryEntry? folder, string path) =>
        RepositoryPath.Split(path).Aggregate(folder, (entry, name) => entry?.Child(name));

    /// <summary>Applies a function to the root folder of a commit.</summary>
    /// <param name="unknown">The result if the commit cannot be read. It must keep deletions blocked.</param>
    public T Read<T>(int age, Func<RepositoryEntry, T> read, T unknown)
    {
        try
        {
            if (!_roots.TryGetValue(age, out var folder))
                _roots[age] = folder = CommitAt(age) is { } commit ? CommitEntry.Folder(repository, commit, "") : null;
            return folder is null ? unknown : read(folder);
        }
        catch (LibGit2SharpException)
        {
            // A partial clone lacks the files of earlier commits, and no push can repair a malformed ancestor.
            return unknown;
        }
    }

    /// <summary>A local copy that was fetched again can be shorter than the history in memory.</summary>
    private Commit? CommitAt(int age) =>
        age < commits.Length ? repository.Lookup<Commit>(commits[age].Commit.Sha) : null;
}
