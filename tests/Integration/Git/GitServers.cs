using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>Serves the same repositories with git daemon, nginx and OpenSSH.</summary>
public sealed class GitServers : IAsyncLifetime
{
    private GitServer? _git;
    private SshServer? _ssh;

    private static string? SkipReason =>
        TestDependencies.Current.GitSkipReason
        ?? TestDependencies.Current.GitHttpsSkipReason
        ?? TestDependencies.Current.SshSkipReason;

    public async Task InitializeAsync()
    {
        if (SkipReason is not null)
            return;
        _git = await GitServer.StartAsync(default);
        _ssh = await SshServer.StartAsync(default);
    }

    public async Task DisposeAsync()
    {
        if (_git is not null)
            await _git.DisposeAsync();
        if (_ssh is not null)
            await _ssh.DisposeAsync();
    }

    public Task<GitRepository> CreateRepositoryAsync()
    {
        Skip.If(SkipReason is not null, SkipReason);
        return _git!.CreateRepositoryAsync(Guid.NewGuid().ToString("n"), default);
    }

    /// <summary>Creates a source that tracks the repository.</summary>
    /// <param name="transport">git, https, ssh or file.</param>
    internal GitSourceFixture Track(
        GitRepository repository,
        string transport,
        Action<GitSourceOptions>? configure = null
    )
    {
        Skip.If(transport == "ssh" && SshServer.SkipReason is not null, SshServer.SkipReason);
        var url = transport switch
        {
            "git" => repository.GitUrl,
            "https" => repository.HttpsUrl,
            "ssh" => _ssh!.Url(repository.Path),
            _ => repository.Path,
        };
        return new GitSourceFixture(url, options =>
        {
            if (transport == "https")
                options.CaFile = _git!.CaFile;
            if (transport == "ssh")
                (options.SshKeyFile, options.KnownHostsFile) = (_ssh!.KeyFile, _ssh.KnownHostsFile);
            configure?.Invoke(options);
        });
    }
}
