using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>
/// A real bare repository with the folders of one or both sources. Like a Git server, it stores all commits of a push
/// before it moves the branch. The same commits always get the same SHAs.
/// </summary>
/// <param name="render">Returns the content of a file.</param>
internal sealed class SourceRepository(string path, IReadOnlyList<string> sources, Func<Manifest, string> render)
    : IDisposable
{
    private const string Branch = "refs/heads/main";

    private static readonly DateTimeOffset FirstDate = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly Repository _repository = new(path);
    private readonly Dictionary<string, Blob> _blobs = [];
    private readonly Dictionary<int, Commit> _commits = [];
    private readonly Dictionary<string, GeneratedCommit> _commitsBySha = [];

    public IReadOnlyList<string> Sources => sources;

    /// <summary>Creates an empty repository, and returns its path.</summary>
    public static string Init(string path)
    {
        Repository.Init(path, isBare: true);
        using var repository = new Repository(path);
        repository.Refs.Add("HEAD", Branch, allowOverwrite: true);
        return path;
    }

    public GeneratedCommit CommitOf(string sha) => _commitsBySha[sha];

    /// <summary>Makes a commit the head, whether or not it descends from the previous head.</summary>
    /// <returns>The SHA of the commit.</returns>
    public string MoveBranch(GeneratedCommit head)
    {
        var commit = Store(head);
        _repository.Refs.Add(Branch, commit.Id, allowOverwrite: true);
        return commit.Sha;
    }

    public void Dispose() => _repository.Dispose();

    private Commit Store(GeneratedCommit generated)
    {
        if (_commits.TryGetValue(generated.Number, out var stored))
            return stored;
        var tree = new TreeDefinition();
        foreach (var manifest in sources.SelectMany(generated.Snapshot.Of))
            tree.Add(generated.Snapshot.PathOf(manifest), StoreBlob(render(manifest)), Mode.NonExecutableFile);
        var author = new Signature("Ada", "ada@example.com", FirstDate.AddSeconds(generated.Number));
        Commit[] parents = generated.Parent is null ? [] : [Store(generated.Parent)];
        var database = _repository.ObjectDatabase;
        var commit = database.CreateCommit(
            author,
            author,
            generated.Message,
            database.CreateTree(tree),
            parents,
            prettifyMessage: false
        );
        _commitsBySha[commit.Sha] = generated;
        return _commits[generated.Number] = commit;
    }

    private Blob StoreBlob(string content)
    {
        if (!_blobs.TryGetValue(content, out var blob))
            _blobs[content] = blob = _repository.ObjectDatabase.CreateBlob(
                new MemoryStream(Encoding.UTF8.GetBytes(content))
            );
        return blob;
    }
}
