namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// A file, folder, symbolic link or submodule of a repository, in a commit or on disk. No member follows a link.
/// Not thread-safe.
/// </summary>
internal abstract class RepositoryEntry(RepositoryEntry? parent, string name, EntryKind kind)
{
    /// <summary>The containing folder; null for the repository root.</summary>
    public RepositoryEntry? Parent { get; protected set; } = parent;

    public string Name => name;

    public EntryKind Kind => kind;

    /// <summary>The path from the repository root, with forward slashes; empty for the root.</summary>
    public string Path { get; } = parent is null ? "" : RepositoryPath.Join(parent.Path, name);

    /// <summary>The path as messages show it.</summary>
    public virtual string DisplayPath => Path.Length == 0 ? "." : Path;

    /// <summary>The hash of the content; null on disk, where nothing is cached.</summary>
    public abstract string? Id { get; }

    /// <summary>The size of a file in bytes.</summary>
    public abstract long Size { get; }

    /// <summary>The target of a symbolic link, as written.</summary>
    public abstract string LinkTarget { get; }

    public RepositoryEntry Root => Parent?.Root ?? this;

    public abstract byte[] Read();

    /// <summary>Lists the entries of a folder in a stable order.</summary>
    public abstract IReadOnlyList<RepositoryEntry> Children();

    /// <summary>Returns the entry of a folder with that name, or null.</summary>
    public abstract RepositoryEntry? Child(string childName);
}

internal enum EntryKind
{
    File,
    Folder,
    Link,
    Submodule,
}
