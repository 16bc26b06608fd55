using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using GitOpsKafka.Adapters.Git;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Reconciler.Git.Protocol;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>A connection to a git:// server. See https://git-scm.com/docs/pack-protocol#_git_transport.</summary>
internal sealed class DaemonRemote(GitUrl url) : IGitRemote
{
    private const int DefaultPort = 9418;

    private readonly TcpClient _client = new() { NoDelay = true };
    private bool _hasFetched;

    [SuppressMessage("Usage", "VSTHRD002", Justification = "The Git thread has no synchronization context.")]
    public Stream Open(CancellationToken cancellationToken)
    {
        var server = url.ToEndpoint();
        try
        {
            var connecting = _client.ConnectAsync(server.Host, server.Port ?? DefaultPort, cancellationToken);
            connecting.AsTask().GetAwaiter().GetResult();
        }
        catch (SocketException failure)
        {
            throw new DesiredSourceException(
                GitReason.Unreachable,
                $"{url.Text}: the server cannot be reached: {failure.Message}: check host, port and network policy",
                failure
            );
        }

        var host = server.Port is { } port ? $"{server.Host}:{port}" : server.Host;
        var stream = _client.GetStream();
        stream.Write(PacketLine.Encode($"git-upload-pack {server.Path}\0host={host}\0"));
        return stream;
    }

    public Stream Send(byte[] request, CancellationToken cancellationToken)
    {
        _hasFetched = true;
        var stream = _client.GetStream();
        stream.Write(request);
        return stream;
    }

    public void Dispose()
    {
        // Without this packet, the server logs an error for every poll. A failure to send it is harmless.
        if (_client.Connected && !_hasFetched)
            _ = _client.Client.Send(PacketLine.Flush, SocketFlags.None, out _);
        _client.Dispose();
    }
}
