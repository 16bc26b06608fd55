using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using k8s;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Makes the pods of a remote cluster reachable from this machine. Each pod gets a loopback address whose ports are
/// forwarded through the API server, as with <c>kubectl port-forward</c>. Thread-safe.
/// </summary>
internal sealed class PodPortForwarder(Kubernetes client) : IAsyncDisposable
{
    /// <summary>
    /// The WebSocket subprotocol that multiplexes streams: the first byte of a message identifies its stream. See
    /// k8s.io/apimachinery/pkg/util/httpstream/wsstream.
    /// </summary>
    private const string Protocol = "v4.channel.k8s.io";

    private const byte DataChannel = 0;

    private readonly ConcurrentDictionary<string, IPAddress> _addresses = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(IPAddress Address, int Port), Lazy<TcpServer>> _servers = new();
    private int _addressCount;

    /// <summary>
    /// Forwards the ports of a pod and returns its loopback address, which stays the same if the pod is recreated.
    /// </summary>
    public IPAddress Forward(V1ObjectReference pod, IEnumerable<int> ports)
    {
        var address = _addresses.GetOrAdd($"{pod.NamespaceProperty}/{pod.Name}", _ => NextAddress());
        foreach (var port in ports)
        {
            _ = _servers
                .GetOrAdd((address, port), _ => new Lazy<TcpServer>(() =>
                    new TcpServer(address, port, (stream, cancellationToken) =>
                        RelayAsync(stream, pod, port, cancellationToken)
                    )
                ))
                .Value;
        }

        return address;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers.Values)
        {
            await server.Value.DisposeAsync();
        }
    }

    /// <summary>
    /// Returns the next address in 127.68.0.0/16, which has room for more pods than the tests create.
    /// </summary>
    private IPAddress NextAddress()
    {
        var number = Interlocked.Increment(ref _addressCount);
        return new IPAddress([127, 68, (byte)(number >> 8), (byte)number]);
    }

    private async Task RelayAsync(
        NetworkStream local,
        V1ObjectReference pod,
        int port,
        CancellationToken cancellationToken
    )
    {
        using var socket = await client.WebSocketNamespacedPodPortForwardAsync(
            pod.Name,
            pod.NamespaceProperty,
            [port],
            Protocol,
            cancellationToken: cancellationToken
        );
        using var relayStop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var directions = new[]
        {
            SendAsync(local, socket, relayStop.Token),
            ReceiveAsync(socket, local, port, relayStop.Token),
        };
        var first = await Task.WhenAny(directions);
        await relayStop.CancelAsync();
        await Task.WhenAll(directions)
            .ContinueWith(_ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        await first;
    }

    private static async Task SendAsync(NetworkStream local, WebSocket socket, CancellationToken cancellationToken)
    {
        var buffer = new byte[32 * 1024];
        buffer[0] = DataChannel;
        while (await local.ReadAsync(buffer.AsMemory(1), cancellationToken) is > 0 and var length)
        {
            await socket.SendAsync(
                buffer.AsMemory(0, length + 1),
                WebSocketMessageType.Binary,
                endOfMessage: true,
                cancellationToken
            );
        }
    }

    /// <summary>
    /// Copies the data stream to the local connection. Each stream starts with the port number, and after that the
    /// second stream carries only errors.
    /// </summary>
    private static async Task ReceiveAsync(
        WebSocket socket,
        NetworkStream local,
        int port,
        CancellationToken cancellationToken
    )
    {
        var buffer = new byte[64 * 1024];
        var openedChannels = new HashSet<byte>();
        while (await ReadMessageAsync(socket, buffer, cancellationToken) is { Length: > 0 } message)
        {
            var content = message[1..];
            if (openedChannels.Add(message.Span[0]))
            {
                if (BinaryPrimitives.ReadUInt16LittleEndian(content.Span) != port)
                {
                    throw new IOException($"The API server forwarded a port other than {port}.");
                }
            }
            else if (message.Span[0] == DataChannel)
            {
                await local.WriteAsync(content, cancellationToken);
            }
            else
            {
                throw new IOException(Encoding.UTF8.GetString(content.Span));
            }
        }
    }

    /// <summary>Reads a complete message. The result is empty if the peer closed the connection.</summary>
    private static async Task<Memory<byte>> ReadMessageAsync(
        WebSocket socket,
        byte[] buffer,
        CancellationToken cancellationToken
    )
    {
        for (var length = 0; ; )
        {
            var frame = await socket.ReceiveAsync(buffer.AsMemory(length), cancellationToken);
            length += frame.Count;
            if (frame.EndOfMessage)
            {
                return buffer.AsMemory(0, frame.MessageType == WebSocketMessageType.Close ? 0 : length);
            }
        }
    }
}
