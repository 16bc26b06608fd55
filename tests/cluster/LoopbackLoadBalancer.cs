using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Balances one loopback address across several servers, as a Kubernetes Service does across pods. New connections are
/// distributed round-robin, and a connection stays with its server even after that server is removed. Thread-safe.
/// </summary>
public sealed class LoopbackLoadBalancer : IAsyncDisposable
{
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly TcpServer _relay;
    private ImmutableArray<LoopbackPort> _servers = [];
    private int _connectionCount;

    /// <summary>Starts without any server, so connections are closed immediately.</summary>
    public LoopbackLoadBalancer() => _relay = new TcpServer(IPAddress.Loopback, _port.Number, RelayAsync);

    /// <summary>The address and port.</summary>
    public string Address => _port.Address;

    /// <summary>Adds a server for new connections.</summary>
    public void Add(LoopbackPort server) =>
        ImmutableInterlocked.Update(ref _servers, static (servers, added) => servers.Add(added), server);

    /// <summary>Stops sending new connections to a server.</summary>
    public void Remove(LoopbackPort server) =>
        ImmutableInterlocked.Update(ref _servers, static (servers, removed) => servers.Remove(removed), server);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _relay.DisposeAsync();
        _port.Dispose();
    }

    private async Task RelayAsync(NetworkStream client, CancellationToken cancellationToken)
    {
        var servers = _servers;
        if (servers.IsEmpty)
        {
            return;
        }

        var next = servers[(int)((uint)Interlocked.Increment(ref _connectionCount) % (uint)servers.Length)];
        using var connection = new TcpClient { NoDelay = true };
        client.Socket.NoDelay = true;
        await connection.ConnectAsync(IPAddress.Loopback, next.Number, cancellationToken);
        var server = connection.GetStream();
        await await Task.WhenAny(
            client.CopyToAsync(server, cancellationToken),
            server.CopyToAsync(client, cancellationToken)
        );
    }
}
