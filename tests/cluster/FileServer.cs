using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace GitOpsKafka.TestCluster;

/// <summary>Serves files over HTTP or HTTPS until disposed. Thread-safe.</summary>
public sealed class FileServer : IAsyncDisposable
{
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly X509Certificate2? _certificate;
    private readonly TcpServer _server;

    /// <summary>Starts the server with one file on an address of this machine.</summary>
    /// <param name="certificate">The certificate for HTTPS, which the server disposes; null for HTTP.</param>
    public FileServer(byte[] content, string host, X509Certificate2? certificate = null)
    {
        _certificate = certificate;
        Url = new Uri($"{(certificate is null ? "http" : "https")}://{host}:{_port}/file");
        Files[Url.AbsolutePath] = content;
        Sha256 = Convert.ToHexStringLower(SHA256.HashData(content));
        _server = new TcpServer(IPAddress.Parse(host), _port.Number, ServeAsync);
    }

    /// <summary>The address of the first file.</summary>
    public Uri Url { get; }

    /// <summary>The checksum of the first file, in lowercase hexadecimal digits.</summary>
    public string Sha256 { get; }

    /// <summary>The content of each path.</summary>
    public ConcurrentDictionary<string, byte[]> Files { get; } = new(StringComparer.Ordinal);

    /// <summary>The location to which each path redirects.</summary>
    public ConcurrentDictionary<string, string> Redirects { get; } = new(StringComparer.Ordinal);

    /// <summary>The request line and the headers of each request.</summary>
    public ConcurrentQueue<IReadOnlyList<string>> Requests { get; } = new();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _port.Dispose();
        _certificate?.Dispose();
    }

    private async Task ServeAsync(NetworkStream stream, CancellationToken cancellationToken)
    {
        if (_certificate is null)
        {
            await RespondAsync(stream, cancellationToken);
            return;
        }

        await using var tls = new SslStream(stream, leaveInnerStreamOpen: true);
        var options = new SslServerAuthenticationOptions { ServerCertificate = _certificate };
        await tls.AuthenticateAsServerAsync(options, cancellationToken);
        await RespondAsync(tls, cancellationToken);
    }

    private async Task RespondAsync(Stream stream, CancellationToken cancellationToken)
    {
        using var reader = new StreamReader(stream, leaveOpen: true);
        var request = new List<string>();
        while (await reader.ReadLineAsync(cancellationToken) is { Length: > 0 } line)
            request.Add(line);
        if (request.Count == 0)
            return;

        Requests.Enqueue(request);
        var path = request[0].Split(' ')[1];
        var status = Files.TryGetValue(path, out var content) ? "200 OK" : "404 Not Found";
        if (Redirects.TryGetValue(path, out var location))
            status = $"302 Found\r\nLocation: {location}";
        content ??= [];
        var response = $"HTTP/1.1 {status}\r\nContent-Length: {content.Length}\r\nConnection: close\r\n\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(response), cancellationToken);
        await stream.WriteAsync(content, cancellationToken);
    }
}
