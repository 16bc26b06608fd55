using System.Buffers.Text;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// A persistent connection like those of an API server: TLS, HTTP/1.1 and one request at a time. It writes HTTP
/// directly, because an HttpClient would use as much CPU as the server under test. It blocks, because a thread pool
/// would delay the responses. Not thread-safe.
/// </summary>
internal sealed class ReviewConnection : IDisposable
{
    private readonly byte[] _buffer = new byte[64 << 10];
    private readonly byte[] _request;
    private readonly SslStream _stream;

    private ReviewConnection(SslStream stream, byte[] review)
    {
        _stream = stream;
        _request =
        [
            .. Encoding.ASCII.GetBytes(
                $"POST /validate?timeout=5s HTTP/1.1\r\nHost: {IPAddress.Loopback}\r\nContent-Type: "
                    + $"application/json\r\nContent-Length: {review.Length}\r\n\r\n"
            ),
            .. review,
        ];
    }

    private static ReadOnlySpan<byte> ContentLengthHeader => "Content-Length: "u8;

    public static ReviewConnection Open(int port, X509Certificate2 caCertificate, byte[] review)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        socket.Connect(IPAddress.Loopback, port);
        var stream = new SslStream(new NetworkStream(socket, ownsSocket: true));
        stream.AuthenticateAsClient(
            new SslClientAuthenticationOptions
            {
                TargetHost = $"{IPAddress.Loopback}",
                ApplicationProtocols = [SslApplicationProtocol.Http11],
                CertificateChainPolicy = new X509ChainPolicy
                {
                    TrustMode = X509ChainTrustMode.CustomRootTrust,
                    CustomTrustStore = { caCertificate },
                    RevocationMode = X509RevocationMode.NoCheck,
                },
            }
        );
        return new ReviewConnection(stream, review);
    }

    /// <summary>Sends the request and reads the response.</summary>
    /// <returns>The response body, which is valid until the next call.</returns>
    /// <exception cref="InvalidOperationException">The status code is not 200.</exception>
    public ReadOnlyMemory<byte> Send()
    {
        _stream.Write(_request);
        for (var received = 0; ; )
        {
            var read = _stream.Read(_buffer.AsSpan(received));
            if (read == 0)
                throw new EndOfStreamException("The server closed the connection.");
            received += read;
            if (TryReadBody(received) is { } body)
                return body;
        }
    }

    public void Dispose() => _stream.Dispose();

    /// <summary>Returns the response body, or null if the response is still incomplete.</summary>
    private ReadOnlyMemory<byte>? TryReadBody(int received)
    {
        ReadOnlySpan<byte> response = _buffer.AsSpan(0, received);
        var headerEnd = response.IndexOf("\r\n\r\n"u8);
        if (headerEnd < 0)
            return null;
        var lengthIndex = response.IndexOf(ContentLengthHeader);
        if (
            !response.StartsWith("HTTP/1.1 200"u8)
            || lengthIndex < 0
            || !Utf8Parser.TryParse(
                response[(lengthIndex + ContentLengthHeader.Length)..],
                out int contentLength,
                out _
            )
        )
            throw new InvalidOperationException(Encoding.UTF8.GetString(response));
        return received < headerEnd + 4 + contentLength
            ? null
            : new ReadOnlyMemory<byte>(_buffer, headerEnd + 4, contentLength);
    }
}
