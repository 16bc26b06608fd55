using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Webhook.Certificates;

/// <summary>A certificate that is ready to be served. Immutable.</summary>
/// <param name="certificate">The certificate with its private key.</param>
/// <param name="chain">The intermediate certificates, in any order.</param>
internal sealed class LoadedCertificate(X509Certificate2 certificate, X509Certificate2Collection chain)
{
    public X509Certificate2 Certificate { get; } = certificate;

    /// <summary>The TLS context. It is built once, because building it for each handshake takes milliseconds.</summary>
    public SslStreamCertificateContext Context { get; } =
        // Offline mode prevents downloads of intermediates or revocation lists during a handshake.
        SslStreamCertificateContext.Create(certificate, chain, offline: true);

    /// <summary>The hash of the source files, or null if the certificate did not come from files.</summary>
    public string? Digest { get; init; }

    public DateTimeOffset NotAfter => new(Certificate.NotAfter.ToUniversalTime());
}
