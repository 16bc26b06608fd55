using System.Diagnostics.CodeAnalysis;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// An OpenSSH server on loopback. A client with <see cref="KeyFile"/> can run commands, such as git-upload-pack, as the
/// user that runs the tests.
/// </summary>
public sealed class SshServer : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(20);

    /// <summary>All servers have the same RSA host key, because generating one takes seconds.</summary>
    [SuppressMessage("Usage", "VSTHRD011", Justification = "No caller blocks on the task.")]
    private static readonly Lazy<Task<(string Private, string Public)>> RsaKey = new(GenerateRsaKeyAsync);

    private readonly TempFolder _folder = new("ssh");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private ChildProcess? _process;

    private SshServer() { }

    /// <summary>Why the tests cannot log in to a server, or null if they can.</summary>
    public static string? SkipReason => TestDependencies.Current.SshSkipReason ?? DescribeMissingLoginShell();

    /// <summary>The end of the log of sshd.</summary>
    public string Log => _process!.ReadLogTail();

    /// <summary>An Ed25519 key that the server accepts.</summary>
    public string KeyFile => _folder.File("client");

    /// <summary>An RSA key that the server accepts, but not with SHA-1. It is also one of its host keys.</summary>
    public string RsaKeyFile => _folder.File("host-2");

    /// <summary>A private key that the server does not accept.</summary>
    public string UnauthorizedKeyFile => _folder.File("stranger");

    /// <summary>
    /// A known_hosts file with a hashed host name and one of the server's two host keys, of the type that clients
    /// prefer less.
    /// </summary>
    public string KnownHostsFile => _folder.File("known_hosts");

    /// <summary>A known_hosts file with the server's name and a key that the server does not have.</summary>
    public string WrongKnownHostsFile => _folder.File("wrong_hosts");

    /// <summary>Starts a server.</summary>
    /// <param name="cancellationToken">Cancels the start.</param>
    /// <param name="certificate">
    /// The options with which ssh-keygen signs a host key with <see cref="UnauthorizedKeyFile"/>; null for none.
    /// </param>
    /// <exception cref="InvalidOperationException">
    /// sshd is not installed; see <see cref="TestDependencies.SshSkipReason"/>.
    /// </exception>
    public static async Task<SshServer> StartAsync(CancellationToken cancellationToken, string[]? certificate = null)
    {
        var program = TestDependencies.Require(TestDependencies.Current.Sshd, TestDependencies.Current.SshSkipReason);
        var server = new SshServer();
        try
        {
            await server.RunAsync(program, certificate, cancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the URL ssh://USER@HOST:PORT/PATH.</summary>
    /// <param name="path">An absolute path on this machine.</param>
    public string Url(string path) => $"ssh://{Environment.UserName}@{_port.Address}{path}";

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        _port.Dispose();
        _folder.Dispose();
    }

    /// <summary>sshd rejects service accounts such as <c>nobody</c>, which are locked and have no shell.</summary>
    private static string? DescribeMissingLoginShell()
    {
        var user = Environment.UserName;
        var entry = File.ReadLines("/etc/passwd")
            .Select(line => line.Split(':'))
            .FirstOrDefault(fields => fields[0] == user);
        return Path.GetFileName(entry?[^1]) is "nologin" or "false"
            ? $"the account {user} cannot log in with SSH; run this test as a user that has a login shell"
            : null;
    }

    private async Task RunAsync(string program, string[]? certificate, CancellationToken cancellationToken)
    {
        foreach (var name in new[] { "client", "stranger", "host-1" })
        {
            await KeygenAsync(["-q", "-t", "ed25519", "-N", "", "-f", _folder.File(name)], cancellationToken);
        }

        await WriteRsaKeyAsync(_folder.File("host-2"), cancellationToken);
        foreach (var (file, key) in new[] { (KnownHostsFile, "host-2.pub"), (WrongKnownHostsFile, "stranger.pub") })
        {
            await File.WriteAllTextAsync(
                file,
                $"[{LoopbackPort.Host}]:{_port} {await File.ReadAllTextAsync(_folder.File(key), cancellationToken)}",
                cancellationToken
            );
        }

        await KeygenAsync(["-H", "-f", KnownHostsFile], cancellationToken);
        var configuration = Configuration();
        if (certificate is not null)
        {
            string[] arguments = ["-s", UnauthorizedKeyFile, "-I", "git", .. certificate, _folder.File("host-1.pub")];
            await KeygenAsync(arguments, cancellationToken);
            configuration += $"HostCertificate {_folder.File("host-1-cert.pub")}\n";
        }

        await File.WriteAllTextAsync(_folder.File("sshd_config"), configuration, cancellationToken);
        if (Environment.IsPrivilegedProcess)
        {
            // The privilege separation directory, which the init system normally creates.
            _ = Directory.CreateDirectory("/run/sshd");
        }

        _process = ChildProcess.Start(
            "sshd",
            program,
            ["-D", "-e", "-f", _folder.File("sshd_config")],
            _folder.File("sshd.log")
        );
        await _process.WaitUntilAsync(_port.IsListeningAsync, StartTimeout, cancellationToken);
    }

    private static async Task<(string Private, string Public)> GenerateRsaKeyAsync()
    {
        using var folder = new TempFolder("ssh-key");
        var file = folder.File("key");
        await KeygenAsync(["-q", "-t", "rsa", "-N", "", "-f", file], CancellationToken.None);
        return (await File.ReadAllTextAsync(file), await File.ReadAllTextAsync(file + ".pub"));
    }

    private static async Task WriteRsaKeyAsync(string file, CancellationToken cancellationToken)
    {
        var (privateKey, publicKey) = await RsaKey.Value;
        await File.WriteAllTextAsync(file, privateKey, cancellationToken);
        await File.WriteAllTextAsync(file + ".pub", publicKey, cancellationToken);
        if (!OperatingSystem.IsWindows())
        {
            // sshd ignores a host key that others can read.
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    private static async Task KeygenAsync(string[] arguments, CancellationToken cancellationToken) =>
        _ = (await ToolRun.RunAsync("ssh-keygen", arguments, cancellationToken)).EnsureSuccess();

    // StrictModes would reject keys below a world-writable folder such as /tmp. With the user's own HOME, bash
    // would run ~/.bashrc at every login.
    private string Configuration() =>
        $"""
            ListenAddress {_port.Address}
            HostKey {_folder.File("host-1")}
            HostKey {_folder.File("host-2")}
            AuthorizedKeysFile {_folder.File("client.pub")} {RsaKeyFile}.pub
            PubkeyAcceptedAlgorithms -ssh-rsa
            PermitRootLogin prohibit-password
            PasswordAuthentication no
            StrictModes no
            PidFile none
            SetEnv "HOME={_folder.Path}"

            """;
}
