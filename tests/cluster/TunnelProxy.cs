using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// An HTTP proxy that requires a login, and tunnels every CONNECT to one port on its own address. Thread-safe.
/// </summary>
public sealed class TunnelProxy : IAsyncDisposable
{
    public const string Password = "s3cret";

    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly IPEndPoint _target;
    private readonly TcpServer _server;

    /// <summary>Starts the proxy on an address of this machine.</summary>
    public TunnelProxy(int targetPort, string host = "127.0.0.1")
    {
        _target = new IPEndPoint(IPAddress.Parse(host), targetPort);
        _server = new TcpServer(_target.Address, _port.Number, TunnelAsync);
        Url = $"http://ada:{Password}@{host}:{_port}";
    }

    /// <summary>The address of the proxy, with the login.</summary>
    public string Url { get; }

    /// <summary>The host and port that each tunnel was requested for.</summary>
    public ConcurrentQueue<string> Tunnels { get; } = new();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _port.Dispose();
    }

    private async Task TunnelAsync(NetworkStream client, CancellationToken cancellationToken)
    {
        using var reader = new StreamReader(client, Encoding.ASCII, leaveOpen: true);
        var lines = new List<string>();
        while (await reader.ReadLineAsync(cancellationToken) is { Length: > 0 } line)
            lines.Add(line);
        var login = Convert.ToBase64String(Encoding.ASCII.GetBytes($"ada:{Password}"));
        if (!lines.Contains($"Proxy-Authorization: Basic {login}"))
        {
            const string Challenge =
                "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\n"
                + "Connection: close\r\nContent-Length: 0\r\n\r\n";
            await client.WriteAsync(Encoding.ASCII.GetBytes(Challenge), cancellationToken);
            return;
        }

        Tunnels.Enqueue(lines[0].Split(' ')[1]);
        using var server = new TcpClient();
        await server.ConnectAsync(_target, cancellationToken);
        await client.WriteAsync("HTTP/1.1 200 OK\r\n\r\n"u8.ToArray(), cancellationToken);
        await Task.WhenAny(
            client.CopyToAsync(server.GetStream(), cancellationToken),
            server.GetStream().CopyToAsync(client, cancellationToken)
        );
    }
}
