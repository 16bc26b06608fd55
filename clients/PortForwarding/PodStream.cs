using System.Net.WebSockets;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// A TCP connection to a pod, carried by a WebSocket of the <c>portforward</c> subresource. The first byte of each
/// message selects the data channel or the error channel, and the first message of each channel is only the port
/// number. One read and one write can be in progress at the same time, and both must be asynchronous. Source:
/// k8s.io/kubelet/pkg/cri/streaming/portforward/websocket.go.
/// </summary>
internal sealed class PodStream(WebSocket socket, PodPort target) : Stream
{
    /// <summary>The WebSocket subprotocol.</summary>
    public const string Protocol = "v4.channel.k8s.io";

    private const byte DataChannel = 0;
    private const int PortNumberBytes = 2;
    private const int MaxPayloadBytes = 32 * 1024;

    private readonly byte[] _received = new byte[MaxPayloadBytes + 1];
    private readonly byte[] _sent = new byte[MaxPayloadBytes + 1];
    private ReadOnlyMemory<byte> _unread;
    private int _dataPrefix = PortNumberBytes;
    private int _errorPrefix = PortNumberBytes;

    /// <summary>The channel of the message that is partly received; null between messages.</summary>
    private byte? _channel;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <exception cref="PortForwardException">The pod refused the connection, or the connection was lost.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (_unread.IsEmpty)
        {
            if (!await ReceiveAsync(cancellationToken))
                return 0;
        }

        var length = Math.Min(buffer.Length, _unread.Length);
        _unread[..length].CopyTo(buffer);
        _unread = _unread[length..];
        return length;
    }

    /// <exception cref="PortForwardException">The connection was lost.</exception>
    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        _sent[0] = DataChannel;
        try
        {
            for (var rest = buffer; !rest.IsEmpty; )
            {
                var length = Math.Min(rest.Length, MaxPayloadBytes);
                rest[..length].CopyTo(_sent.AsMemory(1));
                rest = rest[length..];
                var message = _sent.AsMemory(0, length + 1);
                await socket.SendAsync(message, WebSocketMessageType.Binary, endOfMessage: true, cancellationToken);
            }
        }
        catch (Exception failure) when (IsLost(failure, cancellationToken))
        {
            throw Lost(failure);
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Flush() { }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            socket.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>Receives the next part of a message.</summary>
    /// <returns>False at the end of the stream.</returns>
    private async Task<bool> ReceiveAsync(CancellationToken cancellationToken)
    {
        if (socket.State == WebSocketState.CloseReceived)
            return false;
        ValueWebSocketReceiveResult part;
        try
        {
            part = await socket.ReceiveAsync(_received.AsMemory(), cancellationToken);
        }
        catch (Exception failure) when (IsLost(failure, cancellationToken))
        {
            throw Lost(failure);
        }

        if (part.MessageType == WebSocketMessageType.Close)
            return false;
        ReadOnlyMemory<byte> payload = _received.AsMemory(0, part.Count);
        if (_channel is null && !payload.IsEmpty)
        {
            _channel = payload.Span[0];
            payload = payload[1..];
        }

        if (_channel == DataChannel)
            _unread = SkipPrefix(payload, ref _dataPrefix);
        else if (SkipPrefix(payload, ref _errorPrefix) is { IsEmpty: false } error)
            throw new PortForwardException($"failed to forward {target}: {Encoding.UTF8.GetString(error.Span).Trim()}");
        if (part.EndOfMessage)
            _channel = null;
        return true;
    }

    private static ReadOnlyMemory<byte> SkipPrefix(ReadOnlyMemory<byte> payload, ref int remaining)
    {
        var skipped = Math.Min(remaining, payload.Length);
        remaining -= skipped;
        return payload[skipped..];
    }

    /// <summary>A WebSocket that was aborted reports a cancellation, even if the caller canceled nothing.</summary>
    private static bool IsLost(Exception failure, CancellationToken cancellationToken) =>
        failure is WebSocketException or ObjectDisposedException
        || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested);

    private PortForwardException Lost(Exception cause) => new($"lost the forwarded connection to {target}", cause);
}
