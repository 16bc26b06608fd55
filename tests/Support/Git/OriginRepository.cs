using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using LibGit2Sharp;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Tests.Support.Git;

/// <summary>A bare repository that plays the role of the remote. Commits are created without a working tree.</summary>
internal sealed class OriginRepository : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Repository _repository;
    private int _minute;

    /// <param name="path">The folder of the repository. By default, it is temporary.</param>
    public OriginRepository(string? path = null)
    {
        path ??= _folder.Folder("platform.git");
        Repository.Init(path, isBare: true);
        _repository = new Repository(path);
        _repository.Refs.Add("HEAD", "refs/heads/main", allowOverwrite: true);
        Path = path;
    }

    public string Path { get; }

    /// <summary>The author of subsequent commits.</summary>
    public string Author { get; set; } = "Ada Lovelace";

    /// <summary>Commits the files on top of the branch. Null content deletes the file.</summary>
    /// <returns>The SHA of the commit.</returns>
    public string Commit(string branch, params (string Path, string? Content)[] files) => Commit(branch, tree =>
        {
            foreach (var (path, content) in files)
                _ = content is null ? tree.Remove(path) : tree.Add(path, CreateBlob(content), Mode.NonExecutableFile);
        });

    public string CommitLink(string branch, string path, string target) =>
        Commit(branch, tree => tree.Add(path, CreateBlob(target), Mode.SymbolicLink));

    public string CommitSubmodule(string branch, string path) =>
        Commit(branch, tree => tree.AddGitLink(path, new ObjectId(new string('a', 40))));

    /// <summary>Starts a branch at the tip of another one.</summary>
    public void Fork(string branch, string from) =>
        _repository.Refs.Add("refs/heads/" + branch, _repository.Branches[from].Tip.Id);

    /// <summary>Merges a branch that has no conflicts.</summary>
    /// <returns>The SHA of the merge commit.</returns>
    public string Merge(string branch, string other)
    {
        var ours = _repository.Branches[branch].Tip;
        var theirs = _repository.Branches[other].Tip;
        var tree = _repository.ObjectDatabase.MergeCommits(ours, theirs, new MergeTreeOptions()).Tree;
        var person = new Signature(Author, "ada@example.com", theirs.Committer.When.AddHours(1));
        var merge = _repository.ObjectDatabase.CreateCommit(
            person,
            person,
            $"Merge {other}",
            tree,
            [ours, theirs],
            false
        );
        Reset(branch, merge.Sha);
        return merge.Sha;
    }

    /// <summary>Deletes the branch, so that the next commit to it starts a new history.</summary>
    public void DeleteBranch(string branch) => _repository.Refs.Remove("refs/heads/" + branch);

    public void Tag(string name, string sha) =>
        _repository.Refs.Add("refs/tags/" + name, new ObjectId(sha), allowOverwrite: true);

    public void PointHeadTo(string branch) => _repository.Refs.UpdateTarget("HEAD", "refs/heads/" + branch);

    public void Reset(string branch, string sha) => _repository.Refs.UpdateTarget("refs/heads/" + branch, sha);

    /// <summary>Creates a source that reads this repository as the reconciler does.</summary>
    public GitDesiredSource CreateSource(
        Action<GitSourceOptions>? configure = null,
        ILogger<GitDesiredSource>? log = null
    )
    {
        var options = new GitSourceOptions { Url = Path, CacheDirectory = _folder.Folder("cache") };
        configure?.Invoke(options);
        return new GitDesiredSource(
            Options.Create(options),
            ReconcilerServices.CreateReading(),
            new RevisionSequence(),
            TimeProvider.System,
            log ?? NullLogger<GitDesiredSource>.Instance
        );
    }

    public void Dispose()
    {
        _repository.Dispose();
        _folder.Dispose();
    }

    private string Commit(string branch, Action<TreeDefinition> change)
    {
        var parent = _repository.Branches[branch]?.Tip;
        var tree = parent is null ? new TreeDefinition() : TreeDefinition.From(parent);
        change(tree);
        var timestamp = new DateTimeOffset(2026, 3, 1, 8, 0, 0, TimeSpan.Zero).AddMinutes(_minute++);
        var commit = _repository.ObjectDatabase.CreateCommit(
            new Signature(Author, "ada@example.com", timestamp),
            new Signature("Merge Bot", "bot@example.com", timestamp),
            $"Change {_minute} of the platform\n\nBecause of the orders.\n",
            _repository.ObjectDatabase.CreateTree(tree),
            parent is null ? [] : [parent],
            prettifyMessage: false
        );
        _repository.Refs.Add("refs/heads/" + branch, commit.Id, allowOverwrite: true);
        return commit.Sha;
    }

    private Blob CreateBlob(string content) =>
        _repository.ObjectDatabase.CreateBlob(new MemoryStream(Encoding.UTF8.GetBytes(content)));
}
