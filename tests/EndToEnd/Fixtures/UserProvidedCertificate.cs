using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Core.Certificates;
using k8s;
using k8s.Models;
using CertificateAuthority = GitOpsKafka.Core.Certificates.CertificateAuthority;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// A certificate for a node port listener from a CA that GitOpsKafka does not know. It is stored in a Secret in the
/// format of cert-manager.
/// </summary>
internal sealed class UserProvidedCertificate(RealPlatform platform, string @namespace, string secretName)
{
    private static readonly CertificateAuthority ExternalCa = CertificateAuthority.Create(
        "Guild of bakers",
        TimeSpan.FromDays(1),
        DateTimeOffset.UtcNow
    );

    public static string CaBundle => ExternalCa.CertificatesPem;

    /// <summary>Issues a new certificate and writes it to the Secret.</summary>
    /// <returns>The SHA-256 thumbprint of the certificate in hexadecimal.</returns>
    public async Task<string> IssueAsync()
    {
        var addresses = (await platform.Kubernetes.CoreV1.ListNodeAsync())
            .Items.SelectMany(node => node.Status.Addresses)
            .Select(address => address.Address);
        var issued = CertificateIssuer.ForNode(
            ExternalCa,
            null,
            new NodeNames("kafka.shops.example", [.. addresses]),
            TimeSpan.FromHours(12),
            DateTimeOffset.UtcNow
        );
        var tlsSecret = new V1Secret
        {
            ApiVersion = "v1",
            Kind = "Secret",
            Metadata = new V1ObjectMeta { Name = secretName, NamespaceProperty = @namespace },
            Type = "kubernetes.io/tls",
            Data = new Dictionary<string, byte[]>
            {
                ["tls.crt"] = Encoding.UTF8.GetBytes(issued.ChainPem),
                ["tls.key"] = Encoding.UTF8.GetBytes(issued.Key.Reveal()),
                ["ca.crt"] = Encoding.UTF8.GetBytes(CaBundle),
            },
        };
        (
            await platform.Cluster.Kubectl.ApplyAsync(KubernetesJson.Serialize(tlsSecret), CancellationToken.None)
        ).EnsureSuccess();
        return issued.Certificate.Thumbprint;
    }

    /// <summary>
    /// Returns the thumbprint of the certificate that a server presents to a client that trusts only this CA.
    /// </summary>
    public async Task<string> GetPresentedThumbprintAsync(string host, int port)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPem(CaBundle);
        using var connection = new TcpClient();
        await connection.ConnectAsync(host, port);
        await using var stream = new SslStream(connection.GetStream());
        await stream.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions { TargetHost = host, CertificateChainPolicy = policy }
        );
        return stream.RemoteCertificate!.GetCertHashString(HashAlgorithmName.SHA256);
    }
}
