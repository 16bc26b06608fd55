using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;

namespace GitOpsKafka.Cli.Desired;

/// <summary>A repository on disk. Rendering and schema files cannot reach anything outside its root.</summary>
/// <param name="showsFullPaths">Whether messages show absolute paths, as they do when the user typed one.</param>
internal sealed class DiskTree(string root, string workingDirectory, bool showsFullPaths)
{
    public string Root => root;

    /// <summary>A message for each file or folder that could not be read.</summary>
    public SortedSet<string> Unreadable { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Returns the root of the repository that contains a folder: the nearest folder with <c>.git</c>, else the working
    /// directory if the folder is below it, else the folder itself.
    /// </summary>
    public static string RootOf(string folder, string workingDirectory)
    {
        var start = new DirectoryInfo(Path.TrimEndingDirectorySeparator(folder));
        var working = Path.TrimEndingDirectorySeparator(Path.GetFullPath(workingDirectory));
        string? fallback = null;
        for (var current = start; current is not null; current = current.Parent)
        {
            if (Path.Exists(Path.Join(current.FullName, ".git")))
                return current.FullName;
            if (current.FullName == working)
                fallback = working;
            // Above a symbolic link, the parents of the path are not the parents of the folder.
            if (current.LinkTarget is not null)
                return fallback ?? current.FullName;
        }

        return fallback ?? start.FullName;
    }

    /// <summary>Returns the entry of a folder at or below the root.</summary>
    public RepositoryEntry Folder(string fullPath)
    {
        var current = new DirectoryInfo(root);
        var entry = new DiskEntry(this, null, current, EntryKind.Folder);
        foreach (var name in RepositoryPath.Split(PathOf(fullPath)))
        {
            current = new DirectoryInfo(Path.Join(current.FullName, name));
            entry = new DiskEntry(this, entry, current, EntryKind.Folder);
        }

        return entry;
    }

    /// <summary>Returns whether the index has a submodule at the path.</summary>
    public bool HasGitLink(string fullPath)
    {
        using var repository = Path.Exists(Path.Join(root, ".git")) ? WorkingTree.OpenRepository(root) : null;
        try
        {
            return repository?.Index[PathOf(fullPath)]?.Mode == Mode.GitLink;
        }
        catch (LibGit2SharpException)
        {
            // libgit2 cannot read the index of a sparse checkout.
            return repository?.Head.Tip?[PathOf(fullPath)]?.Mode == Mode.GitLink;
        }
    }

    /// <summary>Returns the path from the root, with forward slashes.</summary>
    public string PathOf(string fullPath) => Slashes(Path.GetRelativePath(root, fullPath));

    /// <summary>
    /// Returns the path for messages. It has no <c>./</c>, which code hosts would take for another file.
    /// </summary>
    public string Display(string fullPath) =>
        showsFullPaths ? fullPath : Slashes(Path.GetRelativePath(workingDirectory, fullPath));

    private static string Slashes(string path) => path.Replace(Path.DirectorySeparatorChar, '/');
}
