using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Cli.Demo;

/// <summary>A real Git repository in a temporary folder. Not thread-safe.</summary>
internal sealed class DemoRepository : IDisposable
{
    public const string DefaultAuthor = "Ada Lovelace";

    private readonly Repository _repository;
    private readonly TimeProvider _time;

    public DemoRepository(string folder, TimeProvider time)
    {
        (Folder, _time) = (folder, time);
        _repository = new Repository(Repository.Init(folder));
        Commit("Initial commit", ImmutableDictionary<string, string?>.Empty.Add("README.md", "Our Kafka platform\n"));
    }

    public string Folder { get; }

    /// <summary>Whether the working tree differs from the last commit. This also reloads the index from disk.</summary>
    public bool HasUncommittedChanges => _repository.RetrieveStatus().IsDirty;

    /// <summary>Writes a file to the working tree.</summary>
    public void Write(string path, string text)
    {
        var fullPath = Path.Combine(Folder, path);
        Directory.CreateDirectory(Path.GetDirectoryName(fullPath)!);
        File.WriteAllText(fullPath, text);
    }

    /// <param name="files">The content of each file, by path. Null deletes the file.</param>
    /// <returns>The SHA of the commit.</returns>
    public string Commit(string message, ImmutableDictionary<string, string?> files)
    {
        foreach (var (path, text) in files)
        {
            if (text is null)
                File.Delete(Path.Combine(Folder, path));
            else
                Write(path, text);
        }

        return Commit(message);
    }

    /// <summary>Commits the whole working tree, and returns the SHA of the commit.</summary>
    public string Commit(string message, string author = DefaultAuthor)
    {
        LibGit2Sharp.Commands.Stage(_repository, "*");
        var email = $"{author.Split(' ')[0].ToLowerInvariant()}@example.com";
        var signature = new Signature(author, email, _time.GetUtcNow());
        return _repository.Commit(message, signature, signature).Sha;
    }

    public void Dispose() => _repository.Dispose();
}
