using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Tests.Integration.Dependencies;

/// <summary>Serves one file over HTTP on loopback, and can close each connection in the middle of the file.</summary>
internal sealed class MirrorServer : IAsyncDisposable
{
    private const string RangeHeader = "Range: bytes=";

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly byte[] _content;
    private readonly Task _serving;

    public MirrorServer(byte[] content)
    {
        _content = content;
        _listener.Start();
        _serving = ServeAsync();
    }

    public string Address => $"http://{_listener.LocalEndpoint}";

    /// <summary>The number of bytes of the file after which the server closes a connection.</summary>
    public int MaxBytesPerResponse { get; set; } = int.MaxValue;

    /// <summary>Whether the server honors the Range header.</summary>
    public bool CanResume { get; set; } = true;

    /// <summary>The path and the first requested byte of each request.</summary>
    public ConcurrentQueue<(string Path, int Offset)> Requests { get; } = new();

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync(_stop.Token);
                await RespondAsync(client.GetStream());
            }
        }
        catch (OperationCanceledException)
        {
            // The server was disposed.
        }
    }

    private async Task RespondAsync(NetworkStream stream)
    {
        using var reader = new StreamReader(stream, leaveOpen: true);
        var path = (await reader.ReadLineAsync(_stop.Token))!.Split(' ')[1];
        var requested = 0;
        while (await reader.ReadLineAsync(_stop.Token) is { Length: > 0 } header)
        {
            if (header.StartsWith(RangeHeader, StringComparison.Ordinal))
                requested = int.Parse(header[RangeHeader.Length..].TrimEnd('-'), CultureInfo.InvariantCulture);
        }

        Requests.Enqueue((path, requested));
        var offset = CanResume ? requested : 0;
        var remaining = _content.Length - offset;
        var status =
            offset == 0
                ? "200 OK"
                : $"206 Partial Content\r\nContent-Range: bytes {offset}-{_content.Length - 1}/{_content.Length}";
        var head = $"HTTP/1.1 {status}\r\nContent-Length: {remaining}\r\nConnection: close\r\n\r\n";
        // Use one write, because a client that rejects the headers closes the connection.
        byte[] response =
        [
            .. Encoding.ASCII.GetBytes(head),
            .. _content.Skip(offset).Take(Math.Min(remaining, MaxBytesPerResponse)),
        ];
        await stream.WriteAsync(response, _stop.Token);
    }
}
