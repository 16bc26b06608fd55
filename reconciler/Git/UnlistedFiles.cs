using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Finds the files that an edit removed from a kustomization that is still rendered. That is a deliberate removal,
/// whereas a file that was never listed may have been overlooked. Not thread-safe.
/// </summary>
internal sealed class UnlistedFiles(GitSourceOptions options)
{
    private Dictionary<(string Sha, string Marker), string[]> _cache = [];

    /// <param name="inputs">The paths of the files that are rendered now.</param>
    /// <returns>The paths from the repository root.</returns>
    public HashSet<string> Find(SourceHistory history, HashSet<string> inputs)
    {
        var previous = _cache;
        _cache = [];
        var hidden = new HiddenEntries(history.Paths, options.MaxFileBytes);
        var unlisted = new HashSet<string>(StringComparer.Ordinal);
        var markers = inputs.Where(path => RenderMarker.IsMarkerName(Path.GetFileName(path)));
        foreach (var marker in markers.Where(path => Path.GetFileName(path) != RenderMarker.Chart))
        {
            foreach (var (age, past) in history.Commits.Index().Where(commit => commit.Item.ChangesFile(marker)))
            {
                var key = (past.Commit.Sha, marker);
                // The edits of an earlier kustomization at the same path say nothing about this one.
                if ((previous.GetValueOrDefault(key) ?? DroppedBy(history, age, marker)) is not { } dropped)
                    break;
                _cache[key] = dropped;
                // One hidden file makes the author drop the whole base, so it protects the other files too.
                var files = Array.FindAll(dropped, path => !inputs.Contains(path));
                if (!history.Read(0, root => Array.Exists(files, path => IsHidden(root, path, hidden)), unknown: true))
                    unlisted.UnionWith(files);
            }
        }

        return unlisted;
    }

    private static bool IsHidden(RepositoryEntry root, string path, HiddenEntries hidden)
    {
        var entry = root;
        foreach (var name in RepositoryPath.Split(path))
        {
            if (entry.Child(name) is not { } child)
                break;
            entry = child;
        }

        // An archive in a chart is a dependency, which Helm can read.
        return !entry.Name.EndsWith(".tgz", StringComparison.Ordinal) && hidden.IsHidden(entry);
    }

    /// <returns>Null if the commit created the kustomization, or if its parent cannot be read.</returns>
    private string[]? DroppedBy(SourceHistory history, int age, string marker)
    {
        if (MarkerAt(age + 1) is not { } before || MarkerAt(age) is not { } after)
            return null;
        return history.Read<string[]?>(age, _ => Compare(before, after), null);

        RepositoryEntry? MarkerAt(int index) =>
            history.Read<RepositoryEntry?>(index, root => SourceHistory.Find(root, marker), null);
    }

    private string[] Compare(RepositoryEntry before, RepositoryEntry after)
    {
        // Most edits only add an entry, and a scan visits every listed file.
        if (!EntriesOf(before).Except(EntriesOf(after), StringComparer.Ordinal).Any())
            return [];
        var remaining = KustomizeScan.Of(after, options).Inputs;
        return [.. KustomizeScan.Of(before, options).Inputs.Keys.Where(path => !remaining.ContainsKey(path))];
    }

    private static IEnumerable<string> EntriesOf(RepositoryEntry marker)
    {
        if (RenderMarker.Content(marker) is not { } content)
            return [];
        return content.Entries.SelectMany(entry =>
            entry.Value.Items().Select(item => $"{entry.Key}: {item.ToFlowYaml()}")
        );
    }
}
