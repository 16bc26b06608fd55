using System.Net.Security;
using System.Security.Authentication;

namespace GitOpsKafka.Webhook.Certificates;

/// <summary>
/// The certificate that is served on new connections. It is replaced atomically, and existing connections keep their
/// certificate. Thread-safe.
/// </summary>
internal sealed class ServingCertificate(TimeProvider time)
{
    private volatile LoadedCertificate? _current;
    private volatile bool _isTrusted = true;

    /// <summary>The current certificate, or null until the first one is loaded.</summary>
    public LoadedCertificate? Current => _current;

    /// <summary>
    /// Whether API servers trust the certificate, as far as is known. This is not checked for certificates from files.
    /// </summary>
    public bool IsTrusted
    {
        get => _isTrusted;
        set => _isTrusted = value;
    }

    /// <summary>The reason why API servers cannot connect, or null if they can.</summary>
    public string? NotReadyReason =>
        _current is not { } current ? "no serving certificate is loaded yet"
        : current.NotAfter <= time.GetUtcNow() ? "the serving certificate has expired"
        : _isTrusted ? null
        : "API servers do not trust the serving certificate: its CA is not in the caBundle";

    // The old certificate is not disposed, because a handshake may still be using it.
    public void Replace(LoadedCertificate next) => _current = next;

    /// <summary>Returns the TLS options for one handshake, with the current certificate.</summary>
    /// <exception cref="AuthenticationException">No certificate is loaded yet.</exception>
    public SslServerAuthenticationOptions CreateTlsOptions() =>
        new()
        {
            ServerCertificateContext = (
                _current ?? throw new AuthenticationException("No serving certificate is loaded yet.")
            ).Context,
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
            // The API server uses HTTP/1.1 for webhooks, and only HTTP/1.1 lets a draining server close a connection
            // with a header.
            ApplicationProtocols = [SslApplicationProtocol.Http11],
        };
}
