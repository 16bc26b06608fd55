using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Benchmarks.Fleets;

/// <summary>A simulated Kafka cluster whose brokers share one port on loopback. Thread-safe.</summary>
internal sealed class WireCluster : IAsyncDisposable
{
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly WireResponder _responder;
    private readonly TcpServer _server;

    public WireCluster(string id)
    {
        _responder = new WireResponder(id, _port.Number);
        _server = new TcpServer(IPAddress.Loopback, _port.Number, ServeAsync);
    }

    public string Address => _port.Address;

    /// <summary>Whether requests get no response, so that each one uses up the client's timeout.</summary>
    public bool IsUnreachable { get; set; }

    public TimeSpan ResponseDelay { get; set; }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _port.Dispose();
    }

    private async Task ServeAsync(NetworkStream stream, CancellationToken cancellationToken)
    {
        stream.Socket.NoDelay = true;
        var size = new byte[sizeof(int)];
        while (await stream.ReadAtLeastAsync(size, size.Length, throwOnEndOfStream: false, cancellationToken) > 0)
        {
            var request = new byte[BinaryPrimitives.ReadInt32BigEndian(size)];
            await stream.ReadExactlyAsync(request, cancellationToken);
            if (IsUnreachable)
                continue;
            await Task.Delay(ResponseDelay, cancellationToken);
            await stream.WriteAsync(_responder.Respond(request), cancellationToken);
        }
    }
}
