using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>Each private key and known_hosts file must give the same result here as with OpenSSH's client.</summary>
public sealed class SshComparisonTests : IAsyncLifetime
{
    /// <summary>The server has the keys {key} and {rsa}. {server} is its host with the port.</summary>
    private static readonly (bool IsTrusted, string File)[] Files =
    [
        (true, "{host} {key}"),
        (true, "* {rsa}"),
        (true, "[127.*.?]:* {key}"),
        (true, "\tgit.example.com,{server}\t{key} a comment\r\n"),
        (true, "@cert-authority *.example.com {other}\n{server} {key}"),
        (true, "@cert-authority * {other}\n{server} {key}"),
        (true, "@revoked * {other}\n{server} {key}"),
        (true, "@revoked git.example.com {key}\n{server} {key}"),
        (true, "broken\n|1|%|% {key}\n{server} ssh-rsa AAAA\n@unknown * {key}\n{host} {key}"),
        (true, "{server} {other}\n{server} {key}"),
        (true, string.Concat(Enumerable.Repeat("git.example.com {rsa}\n", 500)) + "{server} {key}"),
        (false, "{server} {other}\n{host} {key}"),
        (false, "[{host}]:1 {key}"),
        (false, "*,!{host},!{server} {key}"),
        (false, "{server} {key}\n@revoked * {key}"),
        (false, "{host} {key}\n@revoked {server} {key}"),
        (false, "{host} {key}\n@revoked {host} {key}"),
        (false, "@cert-authority * {key}"),
        (false, "@unknown * {key}"),
        (false, "#,* {key}"),
    ];

    private readonly TemporaryFolder _folder = new();
    private readonly OriginRepository _origin;
    private SshServer? _server;

    public SshComparisonTests() => _origin = new OriginRepository(_folder.Folder("platform.git"));

    private SshServer Server => _server!;

    private string ServerFolder => Path.GetDirectoryName(Server.KeyFile)!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_server is not null)
            await _server.DisposeAsync();
        _origin.Dispose();
        _folder.Dispose();
    }

    [SkippableFact]
    public async Task Patterns_ports_and_markers_are_read_as_by_ssh()
    {
        await StartAsync();

        await Assert.AllAsync(Files, file => ExpectHostAsync(file.IsTrusted, file.File));
    }

    [SkippableTheory]
    [InlineData(true, "-h -n {host}", "@cert-authority {server} {other}")]
    [InlineData(true, "-h -n git.example.com,{host}", "@cert-authority {host} {other}")]
    [InlineData(true, "-h -n {host} -V 20200101:20200102", "@cert-authority * {other}\n* {key}")]
    [InlineData(false, "-h -n {host} -V 20200101:20200102", "@cert-authority * {other}")]
    [InlineData(false, "-h -n git.example.com", "@cert-authority * {other}")]
    [InlineData(false, "-h -n {host} -O critical:a@example.com=b", "@cert-authority * {other}")]
    [InlineData(false, "-h -n {host}", "@cert-authority * {rsa}")]
    [InlineData(false, "-h -n {host}", "* {other}")]
    [InlineData(false, "-h -n {host}", "@cert-authority * {other}\n@revoked * {key}")]
    [InlineData(false, "-h -n {host}", "@cert-authority * {other}\n@revoked * {other}\n* {key}")]
    [Trait("Category", "Soak")]
    public async Task Host_certificate_is_checked_as_by_ssh(bool isTrusted, string certificate, string file)
    {
        await StartAsync(certificate.Replace("{host}", LoopbackPort.Host, StringComparison.Ordinal).Split(' '));

        await ExpectHostAsync(isTrusted, file);
    }

    [SkippableFact]
    public async Task Private_key_formats_are_read_as_by_ssh()
    {
        string[] commands =
        [
            "ssh-keygen -N '' -f id -t rsa -b 2048",
            "ssh-keygen -N '' -f id -t rsa -b 2048 -m PEM",
            "ssh-keygen -N '' -f id -t rsa -b 2048 -m PKCS8",
            "ssh-keygen -N '' -f id -t ecdsa -b 521",
            "ssh-keygen -N '' -f id -t ecdsa -b 521 -m PEM",
            "ssh-keygen -N '' -f id -t ecdsa -b 384 -m PKCS8",
            "openssl ecparam -name prime256v1 -genkey >id",
            "openssl ecparam -name prime256v1 -genkey -noout -param_enc explicit >id",
            "openssl ecparam -name prime256v1 -genkey | openssl ec -no_public | openssl pkey >id",
            "openssl genrsa 2048 | sed 's/$/ \\r/' >id",
            "ssh-keygen -N '' -f id -t ed25519 && sed -i '2{N;N;s/\\n//g}' id",
        ];
        await StartAsync();
        var key = Path.Combine(ServerFolder, "id");

        await Assert.AllAsync(commands, async command =>
        {
            await ShellAsync($"rm -f id && {command} && ssh-keygen -y -f id >client.pub");
            await ExpectAsync(null, key, Server.KnownHostsFile);
        });
        await ShellAsync("ssh-keygen -p -N hunter22 -f id");
        await ExpectAsync("SecretUnusable", key, Server.KnownHostsFile);
        await ExpectAsync("SecretUnusable", Server.KeyFile + ".pub", Server.KnownHostsFile);
    }

    /// <summary>Flux generates this format. Older OpenSSH clients cannot read it, so only sshd checks it.</summary>
    [SkippableFact]
    public async Task Ed25519_key_in_pkcs8_logs_in_with_the_public_key_that_openssl_derives()
    {
        await StartAsync();
        await ShellAsync("openssl genpkey -algorithm ed25519 >id && openssl pkey -in id -pubout -outform DER >der");
        var der = await File.ReadAllBytesAsync(Path.Combine(ServerFolder, "der"));
        byte[] blob = [0, 0, 0, 11, .. "ssh-ed25519"u8, 0, 0, 0, 32, .. der.AsSpan(^32)];
        await File.WriteAllTextAsync(Server.KeyFile + ".pub", $"ssh-ed25519 {Convert.ToBase64String(blob)}\n");

        Assert.Null(await TryReadAsync(Path.Combine(ServerFolder, "id"), Server.KnownHostsFile));
    }

    private async Task StartAsync(string[]? certificate = null)
    {
        Skip.If(SshServer.SkipReason is not null, SshServer.SkipReason);
        _origin.Commit("main", ("orders.yaml", "orders"));
        _server = await SshServer.StartAsync(default, certificate);
    }

    private async Task ExpectHostAsync(bool isTrusted, string template)
    {
        var url = new Uri(Server.Url("/"));
        var text = template
            .Replace("{server}", $"[{url.Host}]:{url.Port}", StringComparison.Ordinal)
            .Replace("{host}", url.Host, StringComparison.Ordinal);
        foreach (var (name, file) in new[] { ("{key}", "host-1"), ("{rsa}", "host-2"), ("{other}", "stranger") })
        {
            var key = await File.ReadAllTextAsync(Path.Combine(ServerFolder, file + ".pub"));
            text = text.Replace(name, key.Trim(), StringComparison.Ordinal);
        }

        await ExpectAsync(isTrusted ? null : "HostKeyUnknown", Server.KeyFile, _folder.File("hosts", text + "\n"));
    }

    private async Task ExpectAsync(string? reason, string key, string knownHosts)
    {
        var ssh =
            $"ssh -F /dev/null -i {key} -o UserKnownHostsFile={knownHosts} -o GlobalKnownHostsFile=/dev/null "
            + "-o StrictHostKeyChecking=yes -o BatchMode=yes -o IdentitiesOnly=yes -o IdentityAgent=none "
            + "-o UpdateHostKeys=no -o KexAlgorithms=curve25519-sha256";
        var environment = new Dictionary<string, string?> { ["GIT_SSH_COMMAND"] = ssh };
        var git = await ToolRun.RunAsync("git", ["ls-remote", Server.Url(_origin.Path)], default, environment);
        Assert.True((reason is null) == (git.ExitCode == 0), $"git exited with {git.ExitCode}: {git.Error}");

        var failure = await TryReadAsync(key, knownHosts);
        Assert.True(reason == failure?.Reason, failure?.Message ?? "The repository was read.");
    }

    private async Task<DesiredSourceException?> TryReadAsync(string key, string knownHosts)
    {
        using var source = new GitSourceFixture(Server.Url(_origin.Path), options =>
        {
            options.SshKeyFile = key;
            options.KnownHostsFile = knownHosts;
        });
        return (DesiredSourceException?)await Record.ExceptionAsync(() => source.ReadAsync());
    }

    private async Task ShellAsync(string command)
    {
        var script = $"umask 077 && rm -f id.pub && {command}";
        (await ToolRun.RunAsync("sh", ["-c", script], default, folder: ServerFolder)).EnsureSuccess();
    }
}
