using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;
using FollowedCommit = GitOpsKafka.Core.Planning.Commits.Commit;
using PastCommit = GitOpsKafka.Core.Planning.Commits.PastCommit;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Reads the most recent commits along the first parents, and the paths that each of them changed. After the first
/// call, it reads only new commits. Not thread-safe.
/// </summary>
internal sealed class HistoryReader
{
    public const int MaxCommits = 100;

    /// <summary>The number of commits of a merged branch that are searched for the author of an edit.</summary>
    private const int MaxMergedCommits = 50;

    private ImmutableArray<PastCommit> _last = [];

    /// <param name="edits">Reads the resources that each commit changed. Null omits them.</param>
    /// <returns>
    /// The commits, newest first. The list ends early at a commit that is too large to compare or cannot be read.
    /// </returns>
    public ImmutableArray<PastCommit> Read(
        Repository repository,
        Commit tip,
        Func<Commit, FollowedCommit> describe,
        EditReader? edits = null
    )
    {
        var history = new List<PastCommit>();
        var trees = new TreeComparer(repository);
        // A merged branch must not use up the limits of the history, which also shows that a resource was removed.
        var mergedTrees = new TreeComparer(repository);
        try
        {
            for (
                var commit = tip;
                commit is not null && history.Count < MaxCommits;
                commit = commit.Parents.FirstOrDefault()
            )
            {
                var known = _last.SkipWhile(past => past.Commit.Sha != commit.Sha).ToList();
                if (known.Count > 0)
                {
                    history.AddRange(known.Take(MaxCommits - history.Count));
                    break;
                }

                if (trees.FindChangedPaths(commit) is not { } paths)
                    break;
                history.Add(WithEdits(new PastCommit(describe(commit), paths), commit));
            }
        }
        catch (Exception unreadable) when (unreadable is LibGit2SharpException or ArgumentException)
        {
            // The history only names authors. No push can repair a malformed ancestor, so it must not fail the source.
        }

        return _last = [.. history];

        PastCommit WithEdits(PastCommit past, Commit commit)
        {
            if (edits?.IsRelevant(past) != true)
                return past;
            try
            {
                var own = edits.AddEdits(past, commit);
                var merged =
                    from side in ListMerged(repository, commit)
                    let paths = mergedTrees.FindChangedPaths(side)
                    where paths is not null
                    select edits.AddEdits(new PastCommit(describe(side), paths), side);
                return own with { Merged = [.. merged] };
            }
            catch (Exception unreadable) when (unreadable is LibGit2SharpException or ArgumentException)
            {
                // A partial or shallow copy lacks some objects. The changed paths then decide who is named.
                return past;
            }
        }
    }

    /// <summary>Returns the commits that a merge added to the branch, newest first, without other merges.</summary>
    private static IEnumerable<Commit> ListMerged(Repository repository, Commit merge)
    {
        var parents = merge.Parents.ToList();
        if (parents.Count < 2)
            return [];
        var filter = new CommitFilter
        {
            IncludeReachableFrom = parents[1..],
            ExcludeReachableFrom = parents[0],
            SortBy = CommitSortStrategies.Topological | CommitSortStrategies.Time,
        };
        return repository.Commits.QueryBy(filter).Take(MaxMergedCommits).Where(commit => commit.Parents.Count() == 1);
    }

    /// <summary>
    /// Compares commits with their first parents. All comparisons share the limits, because a few small tree objects
    /// can describe billions of files.
    /// </summary>
    private sealed class TreeComparer(Repository repository)
    {
        private const int MaxPathLength = 1024;

        private int _entriesLeft = 1_000_000;
        private int _pathsLeft = 50_000;

        /// <returns>Null if a limit is exceeded.</returns>
        public ImmutableHashSet<string>? FindChangedPaths(Commit commit)
        {
            var parent = commit.Parents.FirstOrDefault();
            var paths = ImmutableHashSet.CreateBuilder<string>(StringComparer.Ordinal);
            // The oldest commit of a shallow copy has a parent that was not fetched.
            if (parent is null && repository.Info.IsShallow)
                return paths.ToImmutable();
            return Compare(parent?.Tree.Sha, commit.Tree.Sha, "", paths) ? paths.ToImmutable() : null;
        }

        private bool Compare(string? oldTree, string? newTree, string prefix, ImmutableHashSet<string>.Builder paths)
        {
            var before = List(oldTree);
            var after = List(newTree);
            _entriesLeft -= before.Count + after.Count;
            foreach (var name in before.Keys.Union(after.Keys, StringComparer.Ordinal))
            {
                var oldEntry = before.GetValueOrDefault(name);
                var newEntry = after.GetValueOrDefault(name);
                if (oldEntry == newEntry)
                    continue;
                if (_entriesLeft < 0 || --_pathsLeft < 0 || prefix.Length + name.Length > MaxPathLength)
                    return false;
                // The files of a removed folder are listed, because an earlier commit may have removed some others.
                var isFolder = IsFolder(oldEntry) && (IsFolder(newEntry) || newEntry.Id is null);
                var path = isFolder ? $"{prefix}{name}/" : prefix + name;
                paths.Add(path);
                if (isFolder && !Compare(oldEntry.Id, newEntry.Id, path, paths))
                    return false;
            }

            return true;
        }

        private static bool IsFolder(GitTree.Entry entry) => entry is { Id: not null, Kind: EntryKind.Folder };

        private Dictionary<string, GitTree.Entry> List(string? tree)
        {
            var entries = new Dictionary<string, GitTree.Entry>(StringComparer.Ordinal);
            foreach (var entry in tree is null ? [] : GitTree.Read(repository, tree).List())
                entries[entry.Name] = entry;
            return entries;
        }
    }
}
