using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Webhook.Certificates;

/// <summary>What came of reading the certificate files. Immutable.</summary>
internal abstract record CertificateReading
{
    private CertificateReading()
    {
    }

    /// <param name="Context">Built once for each certificate: building one for each handshake would cost milliseconds.</param>
    public sealed record Usable(X509Certificate2 Certificate, SslStreamCertificateContext Context) : CertificateReading
    {
        /// <summary>Of the files that it was read from; null when there are none.</summary>
        public string? Digest { get; init; }

        public DateTimeOffset NotAfter => new(Certificate.NotAfter.ToUniversalTime());

        /// <param name="certificate">With its key.</param>
        /// <param name="chain">Those between it and a root, in any order.</param>
        public static Usable Of(X509Certificate2 certificate, X509Certificate2Collection chain) =>
            // Offline: no download of intermediates or revocation lists while a handshake waits.
            new(certificate, SslStreamCertificateContext.Create(certificate, chain, offline: true));
    }

    /// <param name="Reason">One line that names the file and what is wrong with it.</param>
    public sealed record Unusable(string Reason) : CertificateReading;
}
