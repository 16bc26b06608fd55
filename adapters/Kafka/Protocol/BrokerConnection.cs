using System.Buffers.Binary;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Platform.Credentials;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>A connection to one broker for requests that bypass Confluent's client. Not thread-safe.</summary>
internal sealed class BrokerConnection : IDisposable
{
    private const int MaxResponseBytes = 1 << 24;

    private readonly TcpClient _socket = new() { NoDelay = true };

    /// <summary>A TLS stream if the connection has credentials, and otherwise the socket's stream.</summary>
    private Stream _stream = Stream.Null;

    private BrokerConnection() { }

    /// <summary>
    /// Whether the broker has closed this idle connection. A broker sends nothing without a request, so a readable
    /// socket means the end of the stream or a TLS alert.
    /// </summary>
    public bool IsClosed
    {
        get
        {
            try
            {
                return _socket.Client.Poll(0, SelectMode.SelectRead);
            }
            catch (SocketException)
            {
                return true;
            }
        }
    }

    /// <summary>Connects to a broker.</summary>
    /// <param name="credentials">
    /// The TLS credentials; null for a plaintext connection. Only their CAs are trusted, and the broker's certificate
    /// must match the host name.
    /// </param>
    /// <exception cref="SocketException">The broker is unreachable.</exception>
    /// <exception cref="AuthenticationException">
    /// The broker's certificate is not valid. If the broker rejects the client certificate, the failure appears only at
    /// the first response.
    /// </exception>
    public static async Task<BrokerConnection> OpenAsync(
        string host,
        int port,
        KafkaCredentials? credentials,
        CancellationToken cancellationToken
    )
    {
        var connection = new BrokerConnection();
        try
        {
            await connection._socket.ConnectAsync(
                await ResolveHostAsync(host, cancellationToken),
                port,
                cancellationToken
            );
            connection._stream = connection._socket.GetStream();
            if (credentials is not null)
                await connection.StartTlsAsync(host, credentials, cancellationToken);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Sends a request and reads its response.</summary>
    /// <param name="request">The request, including its size prefix.</param>
    /// <returns>The response, without its size prefix.</returns>
    /// <exception cref="IOException">There is no response, or it does not follow the Kafka protocol.</exception>
    public async Task<byte[]> ExchangeAsync(byte[] request, CancellationToken cancellationToken)
    {
        await _stream.WriteAsync(request, cancellationToken);
        var size = new byte[4];
        await _stream.ReadExactlyAsync(size, cancellationToken);
        var length = BinaryPrimitives.ReadInt32BigEndian(size);
        if (length is < 0 or > MaxResponseBytes)
            throw new IOException(
                $"invalid response size of {length} bytes; the server does not use the Kafka protocol"
            );
        var response = new byte[length];
        await _stream.ReadExactlyAsync(response, cancellationToken);
        return response;
    }

    public void Dispose()
    {
        _stream.Dispose();
        _socket.Dispose();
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

    private async Task StartTlsAsync(string host, KafkaCredentials credentials, CancellationToken cancellationToken)
    {
        var tlsStream = new SslStream(_stream);
        _stream = tlsStream;
        using var certificate = X509Certificate2.CreateFromPem(
            credentials.Certificate.ChainPem,
            credentials.Certificate.Key.Reveal()
        );
        await tlsStream.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                TargetHost = host,
                ClientCertificateContext = SslStreamCertificateContext.Create(
                    certificate,
                    ReadCertificates(string.Concat(credentials.Certificate.Chain.Skip(1).Select(link => link.Pem))),
                    offline: true
                ),
                CertificateChainPolicy = CreateTrustPolicy(credentials.TrustPem),
            },
            cancellationToken
        );
    }

    private static X509ChainPolicy CreateTrustPolicy(string pem)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.AddRange(ReadCertificates(pem));
        return policy;
    }

    private static X509Certificate2Collection ReadCertificates(string pem)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(pem);
        return certificates;
    }
}
