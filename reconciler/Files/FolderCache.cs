using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// Keeps the entries of the folders that the previous commit listed, so that the next one lists only the folders that
/// it changes. The entries belong to the commit that is being read. Not thread-safe.
/// </summary>
/// <param name="maxEntries">The number of entries to keep. Further folders are listed for each commit.</param>
internal sealed class FolderCache(int maxEntries)
{
    private Dictionary<(string Path, string Id), CommitEntry[]> _previous = [];
    private Dictionary<(string Path, string Id), CommitEntry[]> _current = [];
    private long _entries;

    /// <summary>The repository of the current commit, which is opened again for each commit.</summary>
    public Repository Repository { get; private set; } = null!;

    public void BeginCommit(Repository repository) =>
        (Repository, _previous, _current, _entries) = (repository, _current, [], 0);

    public CommitEntry[] GetOrList(CommitEntry folder, Func<CommitEntry[]> list)
    {
        var key = (folder.Path, folder.Id);
        if (_current.TryGetValue(key, out var children))
            return children;
        if (!_previous.Remove(key, out children))
            children = list();
        _entries += children.Length;
        if (_entries <= maxEntries)
            _current[key] = children;
        return children;
    }
}
