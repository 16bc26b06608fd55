using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git.History;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Cli.Desired;

/// <summary>Finds the skipped manifests that block deletions, as the reconciler does.</summary>
internal sealed class SkippedManifests(CliServices services, ReadSettings settings)
{
    /// <param name="paths">The folders of the source, from the repository root.</param>
    public ImmutableArray<IgnoredManifest> InCommit(
        ManifestInput input,
        Revision revision,
        Repository repository,
        Commit commit,
        IEnumerable<string> paths,
        CancellationToken cancellationToken
    )
    {
        var root = CommitEntry.Folder(repository, commit, "");
        var history = new SourceHistory(repository, ReadHistory(repository, commit, revision), root, [.. paths]);
        var options = settings.ToSourceOptions(services, repository.Info.WorkingDirectory ?? repository.Info.Path);
        return new RemovalHistory(options).AddEvidence(Scan(input, []), history, input.Renders, cancellationToken);
    }

    /// <summary>Treats the uncommitted changes as one more commit.</summary>
    /// <param name="paths">The paths as the user typed them.</param>
    public ImmutableArray<IgnoredManifest> InWorkingTree(
        ManifestInput input,
        Revision revision,
        string[] paths,
        CancellationToken cancellationToken
    )
    {
        using var repository = paths.Contains(ManifestFiles.StandardInput)
            ? null
            : WorkingTree.OpenRepository(services.FullPath(paths[0]));
        if (repository is not { Info.IsBare: false, Head.Tip: { } head } || ReadStatus(repository) is not { } status)
            return Scan(input, []);
        var byIgnored = status.ToLookup(file => file.State == FileStatus.Ignored, file => file.FilePath.TrimEnd('/'));
        HashSet<string> untracked = [.. byIgnored[true]];

        var root = DiskTree.RootOf(services.FullPath(paths[0]), services.WorkingDirectory);
        var tree = new DiskTree(root, services.WorkingDirectory, showsFullPaths: false);
        var uncommitted = new PastCommit(revision.Commit with { Sha = "" }, [.. byIgnored[false]]);
        var commits = ReadHistory(repository, head, revision).Insert(0, uncommitted);
        var history = new SourceHistory(repository, commits, tree.Folder(root), [.. paths.Select(PathOf)])
        {
            Untracked = untracked,
        };
        var removals = new RemovalHistory(settings.ToSourceOptions(services, root)) { PathOf = PathOf };
        return removals.AddEvidence(Scan(input, untracked), history, input.Renders, cancellationToken);

        string PathOf(string path) => string.Join('/', RepositoryPath.Split(tree.PathOf(services.FullPath(path))));
    }

    /// <returns>Null if libgit2 cannot read the index, as in a sparse checkout.</returns>
    private RepositoryStatus? ReadStatus(Repository repository)
    {
        try
        {
            return repository.RetrieveStatus(new StatusOptions { IncludeIgnored = true, DetectRenamesInIndex = false });
        }
        catch (LibGit2SharpException failure)
        {
            services.Console.Warn(
                $"could not read the Git status: {failure.Message}; "
                    + "skipped files may block other deletions than in the reconciler, so use --revision"
            );
            return null;
        }
    }

    private static ImmutableArray<IgnoredManifest> Scan(ManifestInput input, HashSet<string> untracked)
    {
        var files = new IgnoredFiles(CliLimits.Source) { Untracked = untracked };
        return files.Scan(input.Ignored, input.Renders, input.Files.SelectMany(file => file.Hidden));
    }

    private static ImmutableArray<PastCommit> ReadHistory(Repository repository, Commit tip, Revision revision) =>
        new HistoryReader().Read(repository, tip, past => revision.Commit with { Sha = past.Sha });
}
