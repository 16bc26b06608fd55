using System.Runtime.CompilerServices;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Reconciler.Git;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>An entry of a commit, read from the object database without a checkout.</summary>
internal sealed class CommitEntry : RepositoryEntry
{
    /// <summary>PATH_MAX on Linux. No checkout can create a link with a longer target.</summary>
    private const int MaxLinkBytes = 4096;

    private readonly Repository _repository;
    private readonly ObjectId _id;
    private GitObject? _target;

    private CommitEntry(Repository repository, CommitEntry? parent, string name, EntryKind kind, ObjectId id)
        : base(parent, name, kind)
    {
        _repository = repository;
        _id = id;
    }

    public override string Id => _id.Sha;

    public override long Size => _repository.ObjectDatabase.RetrieveObjectMetadata(_id).Size;

    public override string LinkTarget => Size > MaxLinkBytes ? "/" : ((Blob)Target).GetContentText();

    private GitObject Target =>
        _target ??= _repository.Lookup(_id) ?? throw new NotFoundException($"object {_id} is missing");

    /// <summary>Returns a folder of the commit.</summary>
    /// <param name="path">Relative to the repository root; empty for the root.</param>
    /// <exception cref="DesiredSourceException">The commit has no such folder.</exception>
    public static RepositoryEntry Folder(Repository repository, Commit commit, string path)
    {
        var parts = RepositoryPath.Split(path);
        var normalizedPath = string.Join('/', parts);
        RepositoryEntry? entry = new CommitEntry(repository, null, "", EntryKind.Folder, commit.Tree.Id);
        foreach (var part in parts)
            entry = entry?.Child(part);
        if (entry is { Kind: EntryKind.Folder })
            return entry;
        var message = entry is null
            ? $"commit {commit.Sha} has no folder \"{normalizedPath}\": add it, or set Path to one that exists"
            : $"\"{normalizedPath}\" is not a folder in commit {commit.Sha}: "
                + "set Path to the folder that holds the manifests";
        throw new DesiredSourceException(GitReason.PathNotFound, message);
    }

    public override byte[] Read()
    {
        using var content = ((Blob)Target).GetContentStream();
        var bytes = new byte[content.Length];
        content.ReadExactly(bytes);
        return bytes;
    }

    public override IReadOnlyList<RepositoryEntry> Children() => [.. ((Tree)Target).Select(Wrap)];

    public override RepositoryEntry? Child(string childName) =>
        Kind == EntryKind.Folder && ((Tree)Target)[childName] is { } entry ? Wrap(entry) : null;

    private CommitEntry Wrap(TreeEntry entry)
    {
        var kind = entry switch
        {
            { Mode: Mode.SymbolicLink } => EntryKind.Link,
            { TargetType: TreeEntryTargetType.GitLink } => EntryKind.Submodule,
            { TargetType: TreeEntryTargetType.Tree } => EntryKind.Folder,
            _ => EntryKind.File,
        };
        return new CommitEntry(_repository, this, entry.Name, kind, TargetIdOf(entry));
    }

    /// <summary>
    /// Returns the hash that the tree lists for an entry. LibGit2Sharp exposes it only through the object itself, and
    /// loading that would decompress every file of every commit.
    /// </summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_TargetId")]
    private static extern ObjectId TargetIdOf(TreeEntry entry);
}
