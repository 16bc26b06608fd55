using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Finds the hidden entries outside a source's path. A render may have included any of them in a commit that the
/// history no longer has. Unchanged folders are not searched again. Not thread-safe.
/// </summary>
internal sealed class FormerBases(GitSourceOptions options)
{
    private const string Unsearched = IgnoredManifest.Unsearched;
    private const int MaxEntries = 200_000;
    private const long MaxBytes = 256 << 20;

    private readonly Dictionary<(string Path, string? Id, string Patterns), string[]> _cache = [];

    /// <returns>The paths from the repository root.</returns>
    public string[] Find(SourceHistory history)
    {
        if (_cache.Count > MaxEntries)
            _cache.Clear();
        var hidden = new HiddenEntries(history.Paths, options.MaxFileBytes);
        var changed = new Lazy<HashSet<string>>(() =>
            [.. history.Commits.SelectMany(past => past.ChangedPaths).Select(path => path.TrimEnd('/'))]
        );
        var entries = 0;
        var bytes = 0L;
        return Visit(history.Root, "", 0);

        string[] Visit(RepositoryEntry entry, string patterns, int depth)
        {
            entries++;
            if (IsExcluded(entry, history))
                return [];
            var key = (entry.Path, entry.Id, patterns);
            if (_cache.TryGetValue(key, out var known))
                return known;
            // A changed entry is always searched, because it can have replaced a base recently.
            var isOverLimit = entries > MaxEntries || bytes > MaxBytes;
            if (depth > ManifestTree.MaxDepth || (isOverLimit && !changed.Value.Contains(entry.Path)))
                return [Unsearched];
            var found = history.Read<string[]>(0, _ => Search(entry, patterns, depth), [Unsearched]);
            if (entry.Id is not null && !found.Contains(Unsearched, StringComparer.Ordinal))
                _cache[key] = found;
            return found;
        }

        string[] Search(RepositoryEntry entry, string patterns, int depth)
        {
            bytes += entry.Kind == EntryKind.File ? entry.Size : 0;
            if (entry.Kind != EntryKind.Folder)
                return hidden.IsHidden(entry) ? [entry.Path] : [];
            var own = entry.Child(IgnoreRules.FileName) is { } file ? PathLookup.Of(file).Entry?.Id : null;
            var inherited = $"{patterns}/{own}";
            var below = entry.Children().SelectMany(child => Visit(child, inherited, depth + 1));
            return [.. below.Distinct(StringComparer.Ordinal)];
        }
    }

    /// <summary>
    /// Returns the age of the last commit in which each entry replaced something readable. A submodule that was only
    /// added or updated replaced nothing, and gets the length of the history.
    /// </summary>
    public Dictionary<string, int> AgesOf(IReadOnlyCollection<string> paths, SourceHistory history)
    {
        var ages = paths.ToDictionary(path => path, _ => history.Commits.Length, StringComparer.Ordinal);
        var byStem = paths.ToLookup(StemOf, StringComparer.Ordinal);
        for (var age = history.Commits.Length - 2; age >= 0 && paths.Count > 0; age--)
        {
            var hidden = new HiddenEntries(history.Paths, options.MaxFileBytes);
            var changed = history.Commits[age].ChangedPaths.Select(path => path.TrimEnd('/')).ToList();
            if (changed.Exists(path => Path.GetFileName(path) == IgnoreRules.FileName))
                changed.AddRange(paths.Where(path => path != Unsearched));
            foreach (var path in changed.Where(candidate => byStem.Contains(StemOf(candidate))))
            {
                var isReplaced =
                    (ages.ContainsKey(path) || SourceHistory.Find(history.Root, path) is null)
                    && history.Read(
                        age + 1,
                        root => SourceHistory.Find(root, path) is { } before && !hidden.IsHidden(before),
                        unknown: true
                    );
                if (!isReplaced)
                    continue;
                foreach (var successor in byStem[StemOf(path)])
                    ages[successor] = age;
            }
        }

        return ages;
    }

    private static bool IsExcluded(RepositoryEntry entry, SourceHistory history) =>
        (entry.Kind == EntryKind.File && !FileNames.SuggestsManifests(entry.Name))
        || entry.Name == ".git"
        || history.Untracked.Contains(entry.Path)
        || history.Paths.Contains(entry.Path, StringComparer.Ordinal);

    /// <summary>Tools that encrypt or pack a file change its extension.</summary>
    private static string StemOf(string path)
    {
        var nameStart = path.LastIndexOf('/') + 1;
        var dot = path.IndexOf('.', nameStart);
        return dot > nameStart ? path[..dot] : path;
    }
}
