using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace GitOpsKafka.Tests.Unit.Adapters.Kubernetes;

/// <summary>An HTTP proxy that requires a login, and tunnels every CONNECT to one loopback port.</summary>
internal sealed class TunnelProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly int _targetPort;
    private readonly Task _serving;

    public TunnelProxy(int targetPort)
    {
        _targetPort = targetPort;
        _listener.Start();
        _serving = ServeAsync();
    }

    public string Url => $"http://ada:s3cret@{_listener.LocalEndpoint}";

    /// <summary>The host and port that each tunnel was requested for.</summary>
    public ConcurrentQueue<string> Tunnels { get; } = new();

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            using var client = await _listener.AcceptTcpClientAsync(_stop.Token);
            await TunnelAsync(client.GetStream());
        }
    }

    private async Task TunnelAsync(NetworkStream client)
    {
        using var reader = new StreamReader(client, Encoding.ASCII, leaveOpen: true);
        var lines = new List<string>();
        while (await reader.ReadLineAsync(_stop.Token) is { Length: > 0 } line)
            lines.Add(line);
        if (!lines.Contains("Proxy-Authorization: Basic " + Convert.ToBase64String("ada:s3cret"u8)))
        {
            const string Challenge =
                "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\n"
                + "Connection: close\r\nContent-Length: 0\r\n\r\n";
            await client.WriteAsync(Encoding.ASCII.GetBytes(Challenge), _stop.Token);
            return;
        }

        Tunnels.Enqueue(lines[0].Split(' ')[1]);
        using var server = new TcpClient();
        await server.ConnectAsync(IPAddress.Loopback, _targetPort, _stop.Token);
        await client.WriteAsync("HTTP/1.1 200 OK\r\n\r\n"u8.ToArray(), _stop.Token);
        await Task.WhenAny(
            client.CopyToAsync(server.GetStream(), _stop.Token),
            server.GetStream().CopyToAsync(client, _stop.Token)
        );
    }
}
