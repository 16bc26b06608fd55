using GitOpsKafka.Reconciler.Git;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>An entry of a commit, read from the object database without a checkout.</summary>
internal sealed class CommitEntry(FolderCache folders, CommitEntry? parent, string name, EntryKind kind, string id)
    : RepositoryEntry(parent, name, kind)
{
    /// <summary>PATH_MAX on Linux. No checkout can create a link with a longer target.</summary>
    private const int MaxLinkBytes = 4096;

    private GitTree? _tree;

    public override string Id => id;

    public override long Size => folders.Repository.ObjectDatabase.RetrieveObjectMetadata(new ObjectId(Id)).Size;

    public override string LinkTarget => Size > MaxLinkBytes ? "/" : LoadBlob().GetContentText();

    private GitTree Tree => _tree ??= GitTree.Read(folders.Repository, Id);

    /// <summary>Returns a folder of the commit.</summary>
    /// <param name="path">Relative to the repository root; empty for the root.</param>
    /// <exception cref="DesiredSourceException">The commit has no such folder.</exception>
    public static RepositoryEntry Folder(Repository repository, Commit commit, string path, FolderCache? folders = null)
    {
        folders ??= new FolderCache(maxEntries: 0);
        folders.BeginCommit(repository);
        var parts = RepositoryPath.Split(path);
        var normalizedPath = string.Join('/', parts);
        RepositoryEntry? entry = new CommitEntry(folders, null, "", EntryKind.Folder, commit.Tree.Sha);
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

    /// <summary>Reads the blob directly, because LibGit2Sharp would inflate and hash it three times.</summary>
    public override byte[] Read() => RawObjects.ReadContent(folders.Repository, Id, ObjectType.Blob);

    public override IReadOnlyList<RepositoryEntry> Children()
    {
        var children = folders.GetOrList(this, () => [.. Tree.List().Select(Wrap)]);
        // A relative path that leaves an unchanged folder must lead to the current commit.
        if (children is [var first, ..] && first.Parent != this)
        {
            foreach (var child in children)
                child.Parent = this;
        }
        return children;
    }

    public override RepositoryEntry? Child(string childName) =>
        Kind == EntryKind.Folder && Tree.Find(childName) is { } entry ? Wrap(entry) : null;

    private CommitEntry Wrap(GitTree.Entry entry) => new(folders, this, entry.Name, entry.Kind, entry.Id);

    private Blob LoadBlob() =>
        folders.Repository.Lookup<Blob>(new ObjectId(Id)) ?? throw new NotFoundException($"object {Id} is missing");
}
