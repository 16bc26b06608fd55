using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>Reads the manifest files that a commit has changed or removed, as text. Thread-safe.</summary>
internal sealed class PastEdits(GitSourceOptions options)
{
    /// <summary>The length of the texts after which a search of the history stops.</summary>
    public const long MaxSearchedCharacters = 64L << 20;

    public IEnumerable<(string Before, string After)> Read(PastCommit past, Repository repository)
    {
        var commit = repository.Lookup<LibGit2Sharp.Commit>(past.Commit.Sha);
        if (commit?.Parents.FirstOrDefault() is not { } parent)
            yield break;

        var oldRoot = CommitEntry.Folder(repository, parent, "");
        var newRoot = CommitEntry.Folder(repository, commit, "");
        var folders = past
            .ChangedPaths.Where(path => Path.GetExtension(path) is ".yaml" or ".yml" or ".json")
            .GroupBy(path => path[..Math.Max(0, path.LastIndexOf('/'))], StringComparer.Ordinal);
        foreach (var paths in folders)
        {
            var oldFolder = SourceHistory.Find(oldRoot, paths.Key);
            var newFolder = SourceHistory.Find(newRoot, paths.Key);
            foreach (var name in paths.Select(path => path[(path.LastIndexOf('/') + 1)..]))
            {
                if (TextOf(oldFolder?.Child(name)) is { Length: > 0 } before)
                    yield return (before, TextOf(newFolder?.Child(name)));
            }
        }
    }

    private string TextOf(RepositoryEntry? file) =>
        file is { Kind: EntryKind.File } && file.Size <= options.MaxFileBytes
            ? Encoding.UTF8.GetString(file.Read())
            : "";
}
