using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Finds the rendered resources that each new commit of one revision changed, by rendering the commit and its parent.
/// That delays the revision, so it happens only if several commits could be the cause. Not thread-safe.
/// </summary>
/// <param name="render">Renders the folder of a marker file; returns null if no tool may run on the commit.</param>
internal sealed class RenderedEditReader(
    Repository repository,
    GitSourceOptions options,
    Func<Commit, RepositoryEntry, RenderedFolder?> render
)
{
    private int _comparisonsLeft = 8;
    private int _charactersLeft = 512 << 10;

    /// <param name="appliedSha">The last commit that was applied, before which no commit is rendered.</param>
    /// <param name="jobs">The kustomizations and charts of the newest commit.</param>
    public ImmutableArray<PastCommit> AddEdits(
        ImmutableArray<PastCommit> history,
        string appliedSha,
        IEnumerable<RenderJob> jobs
    )
    {
        var count = history.TakeWhile(past => past.Commit.Sha != appliedSha).Count();
        return [.. jobs.Aggregate(history[..count], AddEdits), .. history[count..]];
    }

    private ImmutableArray<PastCommit> AddEdits(ImmutableArray<PastCommit> commits, RenderJob job)
    {
        var candidates = commits.Where(past => job.Inputs.Keys.Any(past.ChangesFile)).ToList();
        return [.. commits.Select(past => candidates.Contains(past) ? WithEdits(past) : past)];

        PastCommit WithEdits(PastCommit past)
        {
            var folder = job.Folder.Path;
            // A base outside the folder does not count as a change of the folder, so only a render can show its edit.
            var isInDoubt = candidates.Count > 1 || (commits.Length > 1 && !past.ChangesFolder(folder));
            if (isInDoubt && Compare(past, job) is { } edits)
                past = past with { RenderedEdits = past.RenderedEdits.SetItem(folder, [.. edits.FindEdits().Keys]) };
            return past with { Merged = AddEdits(past.Merged, job) };
        }
    }

    /// <returns>Null if a version cannot be rendered or parsed, or if a limit is reached.</returns>
    private ManifestComparer? Compare(PastCommit past, RenderJob job)
    {
        if (--_comparisonsLeft < 0)
            return null;
        try
        {
            var commit = repository.Lookup<Commit>(past.Commit.Sha);
            if (
                OutputOf(commit, job) is not { } after
                || OutputOf(commit.Parents.FirstOrDefault(), job) is not { } before
            )
                return null;
            var comparer = new ManifestComparer(job.Namespace ?? options.DefaultNamespace, _charactersLeft);
            var isCompared = comparer.TryAdd(job.Marker.Path, before, after);
            _charactersLeft -= comparer.ParsedCharacters;
            return isCompared ? comparer : null;
        }
        catch (LibGit2SharpException)
        {
            // A partial or shallow copy lacks some objects. The changed paths then decide who is named.
            return null;
        }
    }

    private string? OutputOf(Commit? commit, RenderJob job)
    {
        if (
            commit is null
            || SourceHistory.Find(CommitEntry.Folder(repository, commit, ""), job.Marker.Path) is not { } marker
        )
            return null;
        var result = render(commit, marker)?.Result;
        // Further renders would probably run into the same timeout.
        if (result is { IsRetryable: true })
            _comparisonsLeft = 0;
        return result is { Errors.Count: 0 } ? Encoding.UTF8.GetString(result.Output) : null;
    }
}
