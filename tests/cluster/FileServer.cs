using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;

namespace GitOpsKafka.TestCluster;

/// <summary>Serves one file over HTTP, under any path, until disposed. Thread-safe.</summary>
public sealed class FileServer : IAsyncDisposable
{
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly byte[] _content;
    private readonly TcpServer _server;

    /// <summary>Starts the server on an address of this machine.</summary>
    public FileServer(byte[] content, string host)
    {
        _content = content;
        _server = new TcpServer(IPAddress.Parse(host), _port.Number, ServeAsync);
        Url = new Uri($"http://{host}:{_port}/file");
        Sha256 = Convert.ToHexStringLower(SHA256.HashData(content));
    }

    /// <summary>The address of the file.</summary>
    public Uri Url { get; }

    /// <summary>The checksum of the file, in lowercase hexadecimal digits.</summary>
    public string Sha256 { get; }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _port.Dispose();
    }

    private async Task ServeAsync(NetworkStream stream, CancellationToken cancellationToken)
    {
        using var request = new StreamReader(stream, leaveOpen: true);
        string? header;
        do
        {
            header = await request.ReadLineAsync(cancellationToken);
        } while (!string.IsNullOrEmpty(header));

        var response = $"HTTP/1.1 200 OK\r\nContent-Length: {_content.Length}\r\nConnection: close\r\n\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(response), cancellationToken);
        await stream.WriteAsync(_content, cancellationToken);
    }
}
