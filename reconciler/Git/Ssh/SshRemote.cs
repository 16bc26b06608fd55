using GitOpsKafka.Reconciler.Git.Fetching;
using GitOpsKafka.Reconciler.Git.Protocol;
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
    // SSH.NET buffers everything that the server sends, whether or not it is read.
    private const int MaxBufferedBytes = 64 << 20;

    private readonly Lock _closing = new();
    private SshClient? _client;
    private SshCommand? _command;
    private Stream? _input;

    private string Url => access.Url.Text;

    public void Open(CancellationToken cancellationToken)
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
        }
        catch (SshAuthenticationException failure)
        {
            throw new DesiredSourceException(
                GitReason.AuthenticationFailed,
                $"{Url}: the server rejected the SSH key: give its public key read access to the repository",
                failure
            );
        }
    }

    public void Send(byte[] request, CancellationToken cancellationToken) => _input!.Write(request);

    /// <summary>Blocks until data arrives or the command exits.</summary>
    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
        ValueTask.FromResult(ReadOutput(_command!, buffer.Span));

    public void Dispose()
    {
        // Cancellation and the Git thread can close the connection at the same time.
        lock (_closing)
        {
            _command?.Dispose();
            _client?.Dispose();
        }
    }

    private static int ReadOutput(SshCommand command, Span<byte> buffer)
    {
        if (command.OutputStream.Length + command.ExtendedOutputStream.Length > MaxBufferedBytes)
            throw new DesiredSourceException(
                GitReason.RepositoryTooLarge,
                $"the server sent {MaxBufferedBytes} bytes faster than they could be stored: "
                    + "move large files out of the repository, or use https://"
            );
        var count = command.OutputStream.Read(buffer);
        if (count > 0 || buffer.IsEmpty || command.ExtendedOutputStream.Length == 0)
            return count;
        // A server that ends the command early, as for a key without access, says why on the standard error.
        var error = new byte[command.ExtendedOutputStream.Length];
        command.ExtendedOutputStream.ReadExactly(error);
        throw GitServerException.From(error);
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
