using System.Buffers.Binary;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>A connection to one broker. Not thread-safe.</summary>
internal sealed class BrokerConnection : IDisposable
{
    private const int MaxResponseBytes = 1 << 24;

    /// <summary>A Fetch response has at least one whole record batch, whose size only the topic limits.</summary>
    private const int MaxBufferedResponseBytes = 1 << 30;

    private readonly TcpClient _socket = new() { NoDelay = true };

    /// <summary>A TLS stream if the connection uses TLS, and otherwise the stream of the transport.</summary>
    private Stream _stream = Stream.Null;
    private bool _isForwarded;

    private BrokerConnection() { }

    /// <summary>
    /// Whether the broker has closed this idle connection. A broker sends nothing without a request, so a readable
    /// socket means the end of the stream or a TLS alert. A forwarded connection fails only when it is used.
    /// </summary>
    public bool IsClosed
    {
        get
        {
            try
            {
                return !_isForwarded && _socket.Client.Poll(0, SelectMode.SelectRead);
            }
            catch (SocketException)
            {
                return true;
            }
        }
    }

    /// <summary>Connects to a broker, without TLS.</summary>
    /// <param name="forwarder">Null if every broker is reached directly.</param>
    /// <exception cref="PortForwardException">The API server did not forward the connection.</exception>
    /// <exception cref="SocketException">The broker is unreachable.</exception>
    public static async Task<BrokerConnection> OpenAsync(
        string host,
        int port,
        IPortForwarder? forwarder,
        CancellationToken cancellationToken
    )
    {
        var connection = new BrokerConnection();
        try
        {
            var forwarded = forwarder is null ? null : await forwarder.TryConnectAsync(host, port, cancellationToken);
            connection._isForwarded = forwarded is not null;
            connection._stream = forwarded ?? await connection.ConnectSocketAsync(host, port, cancellationToken);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Switches to TLS. If the broker rejects the client certificate, the failure may appear only at the first response.
    /// </summary>
    /// <inheritdoc cref="TlsHandshake.PerformAsync"/>
    public Task StartTlsAsync(TlsSettings tls, string host, CancellationToken cancellationToken)
    {
        var tlsStream = new SslStream(_stream);
        _stream = tlsStream;
        return TlsHandshake.PerformAsync(tlsStream, tls, host, cancellationToken);
    }

    /// <summary>Sends a request and reads its response.</summary>
    /// <param name="request">The request, including its size prefix.</param>
    /// <returns>The response, without its size prefix.</returns>
    /// <exception cref="IOException">There is no response, or it does not follow the Kafka protocol.</exception>
    public Task<byte[]> ExchangeAsync(byte[] request, CancellationToken cancellationToken) =>
        ExchangeAsync(request, getBuffer: null, cancellationToken);

    /// <summary>Sends a request and reads its response into the caller's buffer.</summary>
    /// <param name="getBuffer">Returns an array of at least the given length. Null allocates a new array.</param>
    /// <returns>An array that starts with the response, without its size prefix.</returns>
    /// <exception cref="IOException">There is no response, or it does not follow the Kafka protocol.</exception>
    public async Task<byte[]> ExchangeAsync(
        ReadOnlyMemory<byte> request,
        Func<int, byte[]>? getBuffer,
        CancellationToken cancellationToken
    )
    {
        await _stream.WriteAsync(request, cancellationToken);
        var size = new byte[4];
        await _stream.ReadExactlyAsync(size, cancellationToken);
        var length = BinaryPrimitives.ReadInt32BigEndian(size);
        if (length < 0 || length > (getBuffer is null ? MaxResponseBytes : MaxBufferedResponseBytes))
            throw InvalidSize(size, length);
        var response = getBuffer?.Invoke(length) ?? new byte[length];
        await _stream.ReadExactlyAsync(response.AsMemory(0, length), cancellationToken);
        return response;
    }

    public void Dispose()
    {
        _stream.Dispose();
        _socket.Dispose();
    }

    private async Task<NetworkStream> ConnectSocketAsync(string host, int port, CancellationToken cancellationToken)
    {
        var addresses = IPAddress.TryParse(host, out var address)
            ? [address]
            : await ResolveHostAsync(host, cancellationToken);
        await _socket.ConnectAsync(addresses, port, cancellationToken);
        return _socket.GetStream();
    }

    /// <summary>
    /// Resolves a host name on a dedicated thread. .NET resolves names on the thread pool, where lookups for clusters
    /// that do not exist would block many threads for seconds.
    /// </summary>
    private static Task<IPAddress[]> ResolveHostAsync(string host, CancellationToken cancellationToken) =>
        Task
            .Factory.StartNew(
                () => Dns.GetHostAddresses(host),
                cancellationToken,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .WaitAsync(cancellationToken);

    private static IOException InvalidSize(byte[] size, int length)
    {
        // A TLS server responds to plaintext with an alert record.
        var message = size is [0x15, 0x03, ..]
            ? "the listener uses TLS; turn TLS on, or use the port of a plaintext listener"
            : $"invalid response size of {length} bytes; the server does not use the Kafka protocol";
        return new IOException(message, new ConnectionException(ConnectionFailure.ProtocolMismatch, message));
    }
}
