using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests reading a repository through a real OpenSSH server.</summary>
public sealed class SshTests : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly OriginRepository _origin;
    private SshServer? _server;

    public SshTests() => _origin = new OriginRepository(_folder.Folder("it's platform.git"));

    private SshServer Server => _server ?? throw new InvalidOperationException("the server did not start");

    public async Task InitializeAsync()
    {
        if (SshServer.SkipReason is null)
            _server = await SshServer.StartAsync(default);
    }

    public async Task DisposeAsync()
    {
        if (_server is not null)
            await _server.DisposeAsync();
        _origin.Dispose();
        _folder.Dispose();
    }

    [SkippableFact]
    public async Task Source_tracks_a_repository_over_ssh()
    {
        Skip.If(SshServer.SkipReason is not null, SshServer.SkipReason);
        // Git negotiates the common commits in batches of twenty.
        foreach (var change in Enumerable.Range(1, 50))
            _origin.Commit("main", ("orders.yaml", $"orders {change}"));
        using var follower = CreateFollower(_origin.Path);
        var first = await follower.ReadAsync();
        Assert.Same(first, await follower.ReadAsync());

        _origin.Commit("main", ("orders.yaml", "more orders"));
        var second = await follower.ReadAsync();

        Assert.Equal(["orders.yaml=more orders"], follower.Files);
        Assert.Equal(51, second.Commit.Sequence);
        Assert.DoesNotContain(follower.Log.Lines, line => line.Contains("was recreated", StringComparison.Ordinal));
    }

    [SkippableFact]
    public async Task Source_accepts_an_scp_like_url()
    {
        Skip.If(SshServer.SkipReason is not null, SshServer.SkipReason);
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var follower = new GitSourceFixture($"[{Server.Url("")["ssh://".Length..]}]:{_origin.Path}", options =>
        {
            options.SshKeyFile = Server.KeyFile;
            options.KnownHostsFile = Server.KnownHostsFile;
        });

        await follower.ReadAsync();

        Assert.Equal(["orders.yaml=orders"], follower.Files);
    }

    [SkippableFact]
    public async Task Server_with_an_unknown_host_key_is_rejected()
    {
        Skip.If(SshServer.SkipReason is not null, SshServer.SkipReason);
        using var follower = CreateFollower(_origin.Path, knownHostsFile: Server.WrongKnownHostsFile);

        Assert.Equal("HostKeyUnknown", (await follower.AssertReadFailsAsync()).Reason);
    }

    [SkippableFact]
    public async Task Rejected_key_and_missing_repository_are_reported()
    {
        Skip.If(SshServer.SkipReason is not null, SshServer.SkipReason);
        using var unauthorized = CreateFollower(_origin.Path, keyFile: Server.UnauthorizedKeyFile);
        using var missingRepository = CreateFollower("/nowhere.git");

        Assert.Equal("AuthenticationFailed", (await unauthorized.AssertReadFailsAsync()).Reason);
        var missing = await missingRepository.AssertReadFailsAsync();
        Assert.Equal("RepositoryNotFound", missing.Reason);
        Assert.Contains("'/nowhere.git' does not appear to be a git repository", missing.Message);
    }

    [SkippableFact]
    public async Task Rsa_key_does_not_try_SHA1()
    {
        Skip.If(SshServer.SkipReason is not null, SshServer.SkipReason);
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var follower = CreateFollower(_origin.Path, keyFile: Server.RsaKeyFile);

        await follower.ReadAsync();

        Assert.Equal(["orders.yaml=orders"], follower.Files);
        Assert.DoesNotContain("not in PubkeyAcceptedAlgorithms", Server.Log);
    }

    private GitSourceFixture CreateFollower(string path, string? keyFile = null, string? knownHostsFile = null) =>
        new(Server.Url(Uri.EscapeDataString(path).Replace("%2F", "/", StringComparison.Ordinal)), options =>
        {
            options.SshKeyFile = keyFile ?? Server.KeyFile;
            options.KnownHostsFile = knownHostsFile ?? Server.KnownHostsFile;
        });
}
