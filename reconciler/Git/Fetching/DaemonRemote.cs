using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git.Protocol;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>A connection to a git:// server. See https://git-scm.com/docs/pack-protocol#_git_transport.</summary>
internal sealed class DaemonRemote(GitUrl url) : IGitRemote
{
    private const int DefaultPort = 9418;

    private readonly TcpClient _client = new() { NoDelay = true };
    private bool _hasFetched;

    [SuppressMessage("Usage", "VSTHRD002", Justification = "The Git thread has no synchronization context.")]
    public void Open(CancellationToken cancellationToken)
    {
        var server = url.ToEndpoint();
        var connecting = _client.ConnectAsync(server.Host, server.Port ?? DefaultPort, cancellationToken);
        connecting.AsTask().GetAwaiter().GetResult();
        var host = server.Port is { } port ? $"{server.Host}:{port}" : server.Host;
        _client.GetStream().Write(PacketLine.Encode($"git-upload-pack {server.Path}\0host={host}\0"));
    }

    public void Send(byte[] request, CancellationToken cancellationToken)
    {
        _hasFetched = true;
        _client.GetStream().Write(request);
    }

    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
        _client.GetStream().ReadAsync(buffer, cancellationToken);

    public void Dispose()
    {
        // Without this packet, the server logs an error for every poll. A failure to send it is harmless.
        if (_client.Connected && !_hasFetched)
            _ = _client.Client.Send(PacketLine.Flush, SocketFlags.None, out _);
        _client.Dispose();
    }
}
