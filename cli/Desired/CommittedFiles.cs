using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;
using PlannedCommit = GitOpsKafka.Platform.Planning.Commit;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Reads the manifests of a commit as the reconciler does: directly from the repository, without a checkout. Not
/// thread-safe.
/// </summary>
internal sealed class CommittedFiles : IDisposable
{
    public const string ShallowRemedy =
        "the clone is shallow, so fetch the full history of all branches (fetch-depth: 0 in GitHub Actions, or "
        + "git fetch --unshallow origin '+refs/heads/*:refs/remotes/origin/*')";

    private readonly Repository _repository;
    private readonly Dictionary<ReadSettings, SourceReader> _readers = [];
    private Commit _commit;

    private CommittedFiles(Repository repository, Commit commit) => (_repository, _commit) = (repository, commit);

    public string Sha => _commit.Sha;

    public bool IsShallow => _repository.Info.IsShallow;

    /// <param name="folder">
    /// The full path of the repository or of a folder in it. The folder does not have to exist in the working tree.
    /// </param>
    /// <param name="revision">
    /// A branch, tag, SHA or expression such as <c>HEAD~1</c>: https://git-scm.com/docs/gitrevisions.
    /// </param>
    /// <param name="option">The flag that errors name.</param>
    /// <exception cref="CommandException">The repository or the commit does not exist.</exception>
    public static CommittedFiles Open(string folder, string revision, string option = "--revision")
    {
        if (string.IsNullOrWhiteSpace(revision))
            throw new CommandException($"{option} is empty; pass a branch, tag or SHA");
        try
        {
            var repository = new Repository(
                Repository.Discover(NearestExistingFolder(folder))
                    ?? throw new CommandException($"{option} {revision}: {folder} is not in a Git repository")
            );
            return repository.Lookup(revision)?.Peel<Commit>() is { } commit
                ? new CommittedFiles(repository, commit)
                : throw new CommandException($"{option} {revision}: no such commit{SuggestFor(repository, revision)}");
        }
        catch (LibGit2SharpException failure)
        {
            throw new CommandException($"{option} {revision}: {failure.Message}", failure);
        }
    }

    /// <summary>Returns the commit in the form that the planner uses.</summary>
    public PlannedCommit Commit(string? source) => WorkingTree.CommitOf(_repository, _commit, source);

    /// <summary>Selects the best common ancestor with another revision, and returns false if there is none.</summary>
    /// <param name="revision">Null for <c>HEAD</c>.</param>
    public bool TryMoveToMergeBase(string? revision)
    {
        var other = revision is null ? _repository.Head.Tip : _repository.Lookup(revision)?.Peel<Commit>();
        return other is not null && TryMoveTo(_repository.ObjectDatabase.FindMergeBase(_commit, other));
    }

    /// <summary>Selects the first parent, and returns false if the repository has none.</summary>
    public bool TryMoveToParent() => TryMoveTo(_commit.Parents.FirstOrDefault());

    /// <summary>Selects a commit that was selected before.</summary>
    public void MoveTo(string sha) => _commit = _repository.Lookup<Commit>(sha);

    public bool IsOutside(string fullPath) => PathInCommit(fullPath).StartsWith("../", StringComparison.Ordinal);

    public bool Contains(string fullPath) =>
        PathInCommit(fullPath).TrimEnd('/') is not { Length: > 0 } path || _commit[path] is not null;

    /// <summary>Returns the ID of a folder's content, or null if the commit has no such folder.</summary>
    public string? TreeOf(string fullPath) =>
        PathInCommit(fullPath).TrimEnd('/') is { Length: > 0 } path ? _commit[path]?.Target.Sha : _commit.Tree.Sha;

    /// <param name="folders">Folders as the user typed them.</param>
    /// <exception cref="Platform.Ports.DesiredSourceException">The commit has no such folder.</exception>
    public ManifestInput Read(
        CliServices services,
        IEnumerable<string> folders,
        ReadSettings settings,
        CancellationToken cancellationToken
    )
    {
        var entries = folders.Select(folder =>
            CommitEntry.Folder(_repository, _commit, PathInCommit(services.FullPath(folder)))
        );
        var root = _repository.Info.WorkingDirectory ?? _repository.Info.Path;
        if (!_readers.TryGetValue(settings, out var reader))
            _readers[settings] = reader = settings.CreateReader(services, root, isOnDisk: false);
        var input = ReadSettings.Read(reader, entries, cancellationToken);
        foreach (var render in input.Renders)
            render.LoadOrigins();
        return input;
    }

    /// <summary>Adds the skipped manifests, which block deletions.</summary>
    public Revision AddIgnored(
        Revision revision,
        ManifestInput input,
        IEnumerable<string> fullPaths,
        SkippedManifests skipped,
        CancellationToken cancellationToken
    )
    {
        var paths = fullPaths.Select(path => PathInCommit(path).TrimEnd('/'));
        return revision with
        {
            Ignored = skipped.InCommit(input, revision, _repository, _commit, paths, cancellationToken),
        };
    }

    public void Dispose() => _repository.Dispose();

    private bool TryMoveTo(Commit? commit)
    {
        _commit = commit ?? _commit;
        return commit is not null;
    }

    /// <summary>A CI checkout often has only one commit, or no local branches.</summary>
    private static string SuggestFor(Repository repository, string revision)
    {
        if (repository.Refs.Any(reference => reference.CanonicalName == $"refs/remotes/origin/{revision}"))
            return $"; did you mean origin/{revision}?";
        return repository.Info.IsShallow ? $"; {ShallowRemedy}" : "";
    }

    private static string NearestExistingFolder(string folder) =>
        Directory.Exists(folder) || Path.GetDirectoryName(folder) is not { } parent
            ? folder
            : NearestExistingFolder(parent);

    private string PathInCommit(string folder) =>
        Path.GetRelativePath(_repository.Info.WorkingDirectory ?? _repository.Info.Path, folder)
            is not ("." or "..")
                and var path
            ? path.Replace('\\', '/')
            : "";
}
