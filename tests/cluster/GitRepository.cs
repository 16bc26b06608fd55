namespace GitOpsKafka.TestCluster;

/// <summary>A bare repository on a <see cref="GitServer"/>. Immutable and thread-safe.</summary>
public sealed class GitRepository
{
    private readonly GitServer _server;
    private readonly string _clonesFolder;

    internal GitRepository(GitServer server, string name, string path, string clonesFolder)
    {
        _server = server;
        _clonesFolder = clonesFolder;
        Name = name;
        Path = path;
    }

    /// <summary>The name of the repository, without <c>.git</c>.</summary>
    public string Name { get; }

    /// <summary>The path of the bare repository.</summary>
    public string Path { get; }

    /// <summary>The URL git://HOST:PORT/NAME.git.</summary>
    public string GitUrl => $"{_server.GitAddress}/{Name}.git";

    /// <summary>
    /// The URL https://HOST:PORT/NAME.git, which is served if <see cref="GitServer.HasHttps"/> is true. Clients must
    /// trust <see cref="GitServer.Ca"/>.
    /// </summary>
    public string HttpsUrl => $"{_server.HttpsAddress}/{Name}.git";

    /// <summary>
    /// An HTTPS URL of the repository that requires <see cref="GitServer.UserName"/> and
    /// <see cref="GitServer.Password"/>. The client must supply both.
    /// </summary>
    public string PrivateUrl => $"{_server.HttpsAddress}/private/{Name}.git";

    /// <summary>
    /// Clones the repository from <paramref name="url"/> (by default <see cref="GitUrl"/>) into a new folder, which is
    /// deleted with the server.
    /// </summary>
    /// <exception cref="ChildProcessException">git failed. The message includes its output.</exception>
    public async Task<WorkingCopy> CloneAsync(CancellationToken cancellationToken, string? url = null)
    {
        var folder = System.IO.Path.Combine(_clonesFolder, Guid.NewGuid().ToString("n"));
        _ = await _server.Git.RunAsync(
            _clonesFolder,
            environment: null,
            cancellationToken,
            "clone",
            "--quiet",
            url ?? GitUrl,
            folder
        );
        return new WorkingCopy(_server.Git, folder);
    }

    /// <summary>Returns the commit that a branch points to, or null if the branch does not exist.</summary>
    public async Task<string?> GetHeadAsync(CancellationToken cancellationToken, string branch = "main")
    {
        var refs = await _server.Git.RunAsync(
            Path,
            environment: null,
            cancellationToken,
            "for-each-ref",
            "--format=%(objectname)",
            "refs/heads/" + branch
        );
        return refs.Length == 0 ? null : refs;
    }
}
