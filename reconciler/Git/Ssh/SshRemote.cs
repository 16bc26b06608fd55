using System.Net.Sockets;
using GitOpsKafka.Platform.Ports;
using Renci.SshNet;
using Renci.SshNet.Common;

namespace GitOpsKafka.Reconciler.Git.Ssh;

/// <summary>
/// A connection to git-upload-pack over SSH. libgit2's own SSH needs a program that the image does not have.
/// Cancellation closes the connection, which ends a blocked read.
/// See https://git-scm.com/docs/pack-protocol#_ssh_transport.
/// </summary>
internal sealed class SshRemote(GitAccess access) : IGitRemote
{
    private readonly Lock _closing = new();
    private SshClient? _client;
    private SshCommand? _command;
    private Stream? _input;

    private string Url => access.Url.Text;

    public Stream Open(CancellationToken cancellationToken)
    {
        var login = access.Ssh
            ?? throw new DesiredSourceException(
                GitReason.AuthenticationFailed,
                $"{Url}: SSH requires a key: set SshKeyFile and KnownHostsFile, or spec.credentials of the GitSource"
            );
        var server = access.Url.ToEndpoint();
        try
        {
            _client = login.Connect(server, cancellationToken);
            _command = _client.CreateCommand("git-upload-pack " + QuoteForShell(server.Path));
            cancellationToken.Register(Dispose);
            _ = _command.ExecuteAsync(CancellationToken.None);
            _input = OpenInput(_command);
            return new SshResponseStream(_command);
        }
        catch (SshAuthenticationException failure)
        {
            throw new DesiredSourceException(
                GitReason.AuthenticationFailed,
                $"{Url}: the server rejected the SSH key: give its public key read access to the repository",
                failure
            );
        }
        catch (Exception failure) when (failure is SshException or SocketException or ArgumentOutOfRangeException)
        {
            throw new DesiredSourceException(
                GitReason.Unreachable,
                $"{Url}: the server cannot be reached: {failure.Message}: check host, port and network policy",
                failure
            );
        }
    }

    public Stream Send(byte[] request, CancellationToken cancellationToken)
    {
        if (_command is not { } command || _input is not { } input)
            throw new InvalidOperationException("the connection is not open");
        input.Write(request);
        return new SshResponseStream(command);
    }

    public void Dispose()
    {
        // Cancellation and the Git thread can close the connection at the same time.
        lock (_closing)
        {
            _command?.Dispose();
            _client?.Dispose();
        }
    }

    private static Stream OpenInput(SshCommand command)
    {
        try
        {
            return command.CreateInputStream();
        }
        catch (InvalidOperationException ended) when (ended is not ObjectDisposedException)
        {
            // The command has already ended, for example without the repository. Its response has the reason.
            return Stream.Null;
        }
    }

    private static string QuoteForShell(string path) => $"'{path.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}
