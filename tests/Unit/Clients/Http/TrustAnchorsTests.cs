using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Clients.Http;

/// <summary>Tests handshakes with a server whose certificate comes from an issuing CA below a root CA.</summary>
public sealed class TrustAnchorsTests
{
    [Theory]
    [InlineData("root", "localhost", true)]
    [InlineData("issuing", "localhost", true)]
    [InlineData("issuing", "other.example.com", false)]
    [InlineData("sibling", "localhost", false)]
    [InlineData("namesake", "localhost", false)]
    public async Task Server_is_accepted_only_below_a_trusted_ca_and_with_its_name(
        string trusted,
        string host,
        bool isAccepted
    )
    {
        using var root = new CertificateAuthority("root");
        using var issuing = new CertificateAuthority("issuing", root);
        using var sibling = new CertificateAuthority(trusted == "namesake" ? "issuing" : "sibling", root);
        using var certificate = issuing.IssueServerCertificate();
        var anchor = trusted switch
        {
            "root" => root,
            "issuing" => issuing,
            _ => sibling,
        };
        var options = TrustAnchors.CreateOptions(Read(anchor));
        options.TargetHost = host;

        var failure = await Record.ExceptionAsync(() =>
            ConnectAsync(SslStreamCertificateContext.Create(certificate, Read(issuing), offline: true), options)
        );

        Assert.Equal(isAccepted ? null : typeof(AuthenticationException), failure?.GetType());
    }

    private static X509Certificate2Collection Read(CertificateAuthority ca) =>
        [X509Certificate2.CreateFromPem(ca.CertificatePem)];

    private static async Task ConnectAsync(SslStreamCertificateContext server, SslClientAuthenticationOptions options)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        using var accepted = await listener.AcceptTcpClientAsync();
        await using var serverStream = new SslStream(accepted.GetStream());
        var serving = Record.ExceptionAsync(() =>
            serverStream.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions { ServerCertificateContext = server }
            )
        );
        try
        {
            await using var clientStream = new SslStream(client.GetStream());
            await clientStream.AuthenticateAsClientAsync(options);
        }
        finally
        {
            await serving;
        }
    }
}
