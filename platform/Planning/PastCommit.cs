using System.Collections.Immutable;

namespace GitOpsKafka.Platform.Planning;

/// <summary>A commit in the history of a revision, and the paths that it changed. Immutable.</summary>
/// <param name="Commit">The commit. Its sequence number is 0, because only a revision has one.</param>
/// <param name="ChangedPaths">
/// The paths from the repository root. A folder that was added stands for all its files. A folder that was changed or
/// removed has a trailing slash, and its changed entries are listed too. Empty if the parent is unknown.
/// </param>
public sealed record PastCommit(Commit Commit, ImmutableHashSet<string> ChangedPaths)
{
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
