namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>A commit in the history of a revision, and the paths that it changed. Immutable.</summary>
/// <param name="Commit">The commit. Its sequence number is 0, because only a revision has one.</param>
/// <param name="ChangedPaths">
/// The paths from the repository root. A folder that was added stands for all its files. A folder that was changed or
/// removed has a trailing slash, and its changed entries are listed too. Empty if the parent is unknown.
/// </param>
public sealed record PastCommit(Commit Commit, ImmutableHashSet<string> ChangedPaths)
{
    /// <summary>The changed files whose resources were compared with the parent commit.</summary>
    public ImmutableHashSet<string> ComparedFiles { get; init; } = [];

    /// <summary>The resources that differ in <see cref="ComparedFiles"/>, each with its file.</summary>
    public ImmutableDictionary<ResourceKey, string> Edits { get; init; } = [];

    /// <summary>For each folder that was rendered before and after the commit, the resources that differ.</summary>
    public ImmutableDictionary<string, ImmutableHashSet<ResourceKey>> RenderedEdits { get; init; } = [];

    /// <summary>For a merge, the last commits of the merged branch, newest first.</summary>
    public ImmutableArray<PastCommit> Merged { get; init; } = [];

    /// <summary>Returns whether the commit changed a plain manifest, or its file if that was not compared.</summary>
    public bool MayEdit(ResourceKey key, string file) =>
        Edits.ContainsKey(key) || (ChangesFile(file) && !ComparedFiles.Contains(file));

    /// <summary>Returns whether the commit changed what a folder renders for a resource, or may have.</summary>
    public bool MayEditRendered(ResourceKey key, string folder)
    {
        if (RenderedEdits.TryGetValue(folder, out var edited))
            return edited.Contains(key);
        if (!ChangesFolder(folder))
            return false;
        if (folder.Length > 0 && ChangesFile(folder))
            return true;
        // A kustomization can change the namespace, and can add a prefix and a suffix to the name.
        return ChangedPaths.Any(path => IsInFolder(path) && !path.EndsWith('/') && !ComparedFiles.Contains(path))
            || Edits.Any(edit =>
                edit.Key.Kind == key.Kind
                && key.Name.Contains(edit.Key.Name, StringComparison.Ordinal)
                && IsInFolder(edit.Value)
            );

        bool IsInFolder(string path) => folder.Length == 0 || path.StartsWith($"{folder}/", StringComparison.Ordinal);
    }

    /// <summary>Returns whether the commit changed a file.</summary>
    public bool ChangesFile(string path)
    {
        for (var end = path.Length; end > 0; end = path.LastIndexOf('/', end - 1))
        {
            if (ChangedPaths.Contains(path[..end]))
                return true;
        }

        return false;
    }

    /// <summary>
    /// Returns the commit without the folders that it added. They stand for all files below them, including those that
    /// an earlier commit had removed.
    /// </summary>
    /// <param name="path">The file whose parent folders are left out.</param>
    public PastCommit WithoutAddedParentsOf(string path) =>
        this with
        {
            ChangedPaths = ChangedPaths.Except(
                path.Index().Where(letter => letter.Item == '/').Select(slash => path[..slash.Index])
            ),
        };

    /// <summary>Returns whether the commit changed anything in a folder.</summary>
    /// <param name="path">Empty for the root.</param>
    public bool ChangesFolder(string path) =>
        path.Length == 0 ? !ChangedPaths.IsEmpty : ChangedPaths.Contains($"{path}/") || ChangesFile(path);
}
