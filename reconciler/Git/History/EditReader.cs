using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Reads which resources the new commits of one revision changed. The commits share the limits, because the result only
/// names authors. Beyond a limit, a changed file counts as a change of all its resources. Not thread-safe.
/// </summary>
/// <param name="folder">The path of the source from the repository root.</param>
internal sealed class EditReader(Repository repository, string folder, GitSourceOptions options)
{
    private const int MaxDepth = 32;

    private long _bytesLeft = 32 << 20;
    private int _charactersLeft = 512 << 10;
    private int _entriesLeft = 5_000;

    /// <summary>Returns whether a commit changed anything in the folder of the source.</summary>
    public bool IsRelevant(PastCommit past) => past.ChangesFolder(folder);

    public PastCommit AddEdits(PastCommit past, Commit commit)
    {
        if (!IsRelevant(past) || commit.Parents.FirstOrDefault() is not { } parent)
            return past;
        var comparer = new ManifestComparer(options.DefaultNamespace, _charactersLeft);
        var compared = ImmutableHashSet.CreateBuilder<string>(StringComparer.Ordinal);
        Compare(FolderIn(parent), FolderIn(commit), depth: 0);
        _charactersLeft -= comparer.ParsedCharacters;
        return past with { ComparedFiles = compared.ToImmutable(), Edits = comparer.FindEdits() };

        void Compare(RepositoryEntry? before, RepositoryEntry? after, int depth)
        {
            if (before?.Id == after?.Id || depth > MaxDepth || --_entriesLeft < 0)
                return;
            var path = (after ?? before)!.Path;
            if (Path.GetExtension(path) is ".yaml" or ".yml" or ".json")
            {
                if (
                    TextOf(before) is { } oldText
                    && TextOf(after) is { } newText
                    && comparer.TryAdd(path, oldText, newText)
                )
                    compared.Add(path);
            }

            var oldChildren = ChildrenOf(before);
            var newChildren = ChildrenOf(after);
            foreach (var name in oldChildren.Keys.Union(newChildren.Keys, StringComparer.Ordinal))
                Compare(oldChildren.GetValueOrDefault(name), newChildren.GetValueOrDefault(name), depth + 1);
        }
    }

    private static Dictionary<string, RepositoryEntry> ChildrenOf(RepositoryEntry? entry) =>
        entry is { Kind: EntryKind.Folder }
            ? entry.Children().DistinctBy(child => child.Name).ToDictionary(child => child.Name, StringComparer.Ordinal)
            : [];

    private RepositoryEntry? FolderIn(Commit commit) =>
        SourceHistory.Find(CommitEntry.Folder(repository, commit, ""), folder);

    /// <returns>Empty for a missing file; null if the entry is no file or exceeds a limit.</returns>
    private string? TextOf(RepositoryEntry? file)
    {
        if (file is null)
            return "";
        if (file.Kind != EntryKind.File || file.Size > Math.Min(options.MaxFileBytes, _bytesLeft))
            return null;
        _bytesLeft -= file.Size;
        return Encoding.UTF8.GetString(file.Read());
    }
}
