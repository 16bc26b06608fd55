using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Webhook.Certificates;

/// <summary>A certificate that is ready to be served. Immutable.</summary>
/// <param name="chainPem">The certificate, followed by its intermediate certificates in any order.</param>
internal sealed class LoadedCertificate(string chainPem, string keyPem)
{
    /// <summary>The TLS context. It is built once, because building it for each handshake takes milliseconds.</summary>
    public SslStreamCertificateContext Context { get; } = PemCertificates.CreateContext(chainPem, keyPem);

    public X509Certificate2 Certificate => Context.TargetCertificate;

    /// <summary>The hash of the source files, or null if the certificate did not come from files.</summary>
    public string? Digest { get; init; }

    public DateTimeOffset NotAfter => new(Certificate.NotAfter.ToUniversalTime());
}
