using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;
using PlannedCommit = GitOpsKafka.Core.Planning.Commits.Commit;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Reads the manifests of a commit as the reconciler does: directly from the repository, without a checkout. Not
/// thread-safe.
/// </summary>
internal sealed class CommittedFiles(
    CliServices services,
    ReadSettings settings,
    string[] paths,
    Repository repository,
    Commit tip
) : IDisposable
{
    public const string ShallowRemedy =
        "the clone is shallow, so fetch the full history of all branches (fetch-depth: 0 in GitHub Actions, or "
        + "git fetch --unshallow origin '+refs/heads/*:refs/remotes/origin/*')";

    private SourceReader? _reader;
    private Commit _commit = tip;

    public string Sha => _commit.Sha;

    public bool IsShallow => repository.Info.IsShallow;

    /// <summary>The first folder that is outside the repository, or null if there is none.</summary>
    public string? Outside => Array.Find(paths, path => PathInCommit(path).StartsWith("../", StringComparison.Ordinal));

    /// <summary>The folders that the commit does not have.</summary>
    public IEnumerable<string> Missing => paths.Where(path => !Contains(path));

    /// <summary>The IDs of the folders' contents. The ID of a missing folder is empty.</summary>
    public string Trees => string.Join(' ', paths.Select(TreeOf));

    private string Root => repository.Info.WorkingDirectory ?? repository.Info.Path;

    /// <param name="paths">
    /// The folders of one repository, as the user typed them. They do not have to exist in the working tree.
    /// </param>
    /// <param name="revision">
    /// A branch, tag, SHA or expression such as <c>HEAD~1</c>: https://git-scm.com/docs/gitrevisions.
    /// </param>
    /// <param name="option">The flag that errors name.</param>
    /// <exception cref="CommandException">The repository or the commit does not exist.</exception>
    public static CommittedFiles Open(
        CliServices services,
        ReadSettings settings,
        string[] paths,
        string revision,
        string option
    )
    {
        if (paths.Contains(ManifestFiles.StandardInput))
            throw new CommandException($"{option} cannot be used with standard input (-)");
        var folder = services.FullPath(paths[0]);
        if (string.IsNullOrWhiteSpace(revision))
            throw new CommandException($"{option} is empty; pass a branch, tag or SHA");
        try
        {
            var repository = new Repository(
                Repository.Discover(NearestExistingFolder(folder))
                    ?? throw new CommandException($"{option} {revision}: {folder} is not in a Git repository")
            );
            return repository.Lookup(revision)?.Peel<Commit>() is { } commit
                ? new CommittedFiles(services, settings, paths, repository, commit)
                : throw new CommandException($"{option} {revision}: no such commit{SuggestFor(repository, revision)}");
        }
        catch (LibGit2SharpException failure)
        {
            throw new CommandException($"{option} {revision}: {failure.Message}", failure);
        }
    }

    /// <summary>Returns the commit in the form that the planner uses.</summary>
    public PlannedCommit Commit(string? source) => WorkingTree.CommitOf(repository, _commit, source);

    /// <summary>Selects the best common ancestor with another revision, and returns false if there is none.</summary>
    /// <param name="revision">Null for <c>HEAD</c>.</param>
    public bool TryMoveToMergeBase(string? revision)
    {
        var other = revision is null ? repository.Head.Tip : repository.Lookup(revision)?.Peel<Commit>();
        return other is not null && TryMoveTo(repository.ObjectDatabase.FindMergeBase(_commit, other));
    }

    /// <summary>Selects the first parent, and returns false if the repository has none.</summary>
    public bool TryMoveToParent() => TryMoveTo(_commit.Parents.FirstOrDefault());

    /// <summary>Selects a commit that was selected before.</summary>
    public void MoveTo(string sha) => _commit = repository.Lookup<Commit>(sha);

    /// <exception cref="DesiredSourceException">The commit lacks one of the folders.</exception>
    public ManifestInput Read(CancellationToken cancellationToken) => Read(paths, cancellationToken);

    /// <summary>Reads the folders that the commit has. A missing folder contains no resources yet.</summary>
    public ManifestInput ReadExisting(CancellationToken cancellationToken) =>
        Array.FindAll(paths, Contains) is { Length: > 0 } existing
            ? Read(existing, cancellationToken)
            : new ManifestInput([], [], [], [], IsWhole: true);

    /// <summary>Returns the skipped manifests, which block deletions.</summary>
    public ImmutableArray<IgnoredManifest> FindIgnored(
        Revision revision,
        ManifestInput input,
        CancellationToken cancellationToken
    )
    {
        var folders = paths.Select(path => PathInCommit(path).TrimEnd('/'));
        var skipped = new SkippedManifests(services, settings);
        return skipped.InCommit(input, revision, repository, _commit, folders, cancellationToken);
    }

    public void Dispose() => repository.Dispose();

    private ManifestInput Read(string[] folders, CancellationToken cancellationToken)
    {
        var entries = folders.Select(folder => CommitEntry.Folder(repository, _commit, PathInCommit(folder)));
        _reader ??= settings.CreateReader(services, Root, isOnDisk: false);
        var input = ReadSettings.Read(_reader, entries, cancellationToken);
        foreach (var render in input.Renders)
            render.LoadOrigins();
        return input;
    }

    private bool Contains(string folder) =>
        PathInCommit(folder).TrimEnd('/') is not { Length: > 0 } path || _commit[path] is not null;

    private string? TreeOf(string folder) =>
        PathInCommit(folder).TrimEnd('/') is { Length: > 0 } path ? _commit[path]?.Target.Sha : _commit.Tree.Sha;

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
        Path.GetRelativePath(Root, services.FullPath(folder)) is not ("." or "..") and var path
            ? path.Replace('\\', '/')
            : "";
}
