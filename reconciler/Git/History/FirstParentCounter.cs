using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Counts the commits of a branch along the first parents. After the first call, only new commits are walked. The count
/// stops at 100,000, which takes a few seconds: sequence numbers only need to increase, and
/// <see cref="RevisionSequence"/> ensures that. Not thread-safe.
/// </summary>
internal sealed class FirstParentCounter
{
    private const long MaxCount = 100_000;

    private ObjectId? _tip;
    private long _count;

    /// <summary>Returns the tip and its first parents, newest first.</summary>
    public static IEnumerable<Commit> Walk(Repository repository, Commit tip)
    {
        // Without sorting, libgit2 yields each commit as it walks, so the walk can stop early.
        var filter = new CommitFilter
        {
            IncludeReachableFrom = tip,
            FirstParentOnly = true,
            SortBy = CommitSortStrategies.None,
        };
        return repository.Commits.QueryBy(filter);
    }

    public long Count(Repository repository, Commit tip)
    {
        var steps = 0L;
        foreach (var id in Walk(repository, tip).Select(commit => commit.Id))
        {
            if (id == _tip)
            {
                steps += _count;
                break;
            }

            if (++steps == MaxCount)
                break;
        }

        (_tip, _count) = (tip.Id, Math.Min(steps, MaxCount));
        return _count;
    }
}
