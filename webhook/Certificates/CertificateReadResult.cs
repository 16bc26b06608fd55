using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Webhook.Certificates;

/// <summary>The result of reading the certificate files. Immutable.</summary>
internal abstract record CertificateReadResult
{
    private CertificateReadResult() { }

    /// <param name="Context">
    /// The TLS context. It is built once per certificate, because building it for each handshake would take
    /// milliseconds.
    /// </param>
    public sealed record Usable(X509Certificate2 Certificate, SslStreamCertificateContext Context)
        : CertificateReadResult
    {
        /// <summary>The hash of the source files, or null if the certificate did not come from files.</summary>
        public string? Digest { get; init; }

        public DateTimeOffset NotAfter => new(Certificate.NotAfter.ToUniversalTime());

        /// <param name="certificate">The certificate with its private key.</param>
        /// <param name="chain">The intermediate certificates, in any order.</param>
        public static Usable Create(X509Certificate2 certificate, X509Certificate2Collection chain) =>
            // Offline mode prevents downloads of intermediates or revocation lists during a handshake.
            new(certificate, SslStreamCertificateContext.Create(certificate, chain, offline: true));
    }

    /// <param name="Reason">One line that names the file and what is wrong with it.</param>
    public sealed record Unusable(string Reason) : CertificateReadResult;
}
