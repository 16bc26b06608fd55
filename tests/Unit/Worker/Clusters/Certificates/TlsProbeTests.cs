using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Worker.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;

public sealed class TlsProbeTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly TlsProbe _probe = new(TimeProvider.System, TimeSpan.FromSeconds(1));

    public TlsProbeTests() => _listener.Start();

    public void Dispose() => _listener.Dispose();

    [Theory]
    [InlineData(SslProtocols.Tls12)]
    [InlineData(SslProtocols.Tls13)]
    public async Task Probe_reads_the_certificate_of_a_server_that_requires_client_certificates(SslProtocols protocol)
    {
        var now = TimeProvider.System.GetUtcNow();
        var node = CertificateIssuer.ForNode(
            CertificateAuthority.Create("orders cluster CA v1", TimeSpan.FromDays(1), now),
            null,
            new NodeNames("orders-brokers-0", ["orders.example.com"]),
            TimeSpan.FromDays(1),
            now
        );
        var serving = ServeAsync(node, protocol);
        // The first handshake of a process can take longer than a second on a busy machine.
        var probe = new TlsProbe(TimeProvider.System, TimeSpan.FromMinutes(1));

        Assert.Equal(node.Certificate.Thumbprint, await ProbeAsync(probe));

        await serving;
    }

    [Fact]
    public async Task Probe_returns_null_for_a_server_without_TLS()
    {
        var serving = Task.Run(async () =>
        {
            using var connection = await _listener.AcceptTcpClientAsync();
            await connection.GetStream().WriteAsync("HTTP/1.1 400 Bad Request\r\n\r\n"u8.ToArray());
        });

        Assert.Null(await ProbeAsync());

        await serving;
    }

    [Fact]
    public async Task Probe_returns_null_when_the_server_does_not_respond_in_time() => Assert.Null(await ProbeAsync());

    [Fact]
    public async Task Probe_returns_null_for_a_closed_port_or_an_unknown_host()
    {
        var port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _listener.Stop();

        Assert.Null(await _probe.ThumbprintAsync("127.0.0.1", port, default));
        Assert.Null(await _probe.ThumbprintAsync("orders-brokers-0.invalid", port, default));
    }

    [Fact]
    public async Task Probe_can_be_canceled()
    {
        using var stop = new CancellationTokenSource();
        var probing = _probe.ThumbprintAsync("127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port, stop.Token);
        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => probing);
    }

    private Task<string?> ProbeAsync(TlsProbe? probe = null) =>
        (probe ?? _probe).ThumbprintAsync("127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port, default);

    private async Task ServeAsync(IssuedCertificate node, SslProtocols protocol)
    {
        using var connection = await _listener.AcceptTcpClientAsync();
        await using var stream = new SslStream(connection.GetStream());
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificate = X509Certificate2.CreateFromPem(node.Certificate.Pem, node.Key.Reveal()),
            ClientCertificateRequired = true,
            EnabledSslProtocols = protocol,
        };
        await Assert.ThrowsAnyAsync<Exception>(() => stream.AuthenticateAsServerAsync(options));
    }
}
