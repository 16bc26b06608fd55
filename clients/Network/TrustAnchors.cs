using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Clients.Network;

/// <summary>
/// Makes a TLS client trust only the given CAs. As in Java, Go and curl, an issuing CA is trusted without its root,
/// which .NET alone does not support. Revocation is not checked, because private CAs rarely publish it. Thread-safe.
/// </summary>
public static class TrustAnchors
{
    private const X509ChainStatusFlags NoRoot = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot;

    [SuppressMessage(
        "Security",
        "MA0039",
        Justification = "The callback excuses only a missing root above a given CA."
    )]
    public static SslClientAuthenticationOptions CreateOptions(X509Certificate2Collection trusted)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.AddRange(trusted);
        var options = new SslClientAuthenticationOptions { CertificateChainPolicy = policy };
        if (!trusted.Any(certificate => LacksIssuer(certificate, trusted)))
            return options;

        // Every handshake would otherwise wait for a download of the root.
        policy.DisableCertificateDownloads = true;
        policy.ExtraStore.AddRange(trusted);
        options.RemoteCertificateValidationCallback = (_, _, chain, errors) =>
            RemainingErrors(errors, chain, trusted) == SslPolicyErrors.None;
        return options;
    }

    /// <summary>Returns the errors of a handshake without a missing root above a trusted CA.</summary>
    public static SslPolicyErrors RemainingErrors(
        SslPolicyErrors errors,
        X509Chain? chain,
        X509Certificate2Collection trusted
    )
    {
        // The server's own certificate is no anchor, because librdkafka could not trust it.
        var reachesAnchor =
            chain is not null
            && Array.TrueForAll(chain.ChainStatus, status => (status.Status & ~NoRoot) == X509ChainStatusFlags.NoError)
            && chain.ChainElements.Skip(1).Any(element => trusted.Any(anchor => AreEqual(anchor, element.Certificate)));
        return reachesAnchor ? errors & ~SslPolicyErrors.RemoteCertificateChainErrors : errors;
    }

    /// <summary>Returns whether a certificate is not a root, and its issuer is not among the trusted ones.</summary>
    public static bool LacksIssuer(X509Certificate2 certificate, X509Certificate2Collection trusted) =>
        !trusted.Any(issuer => issuer.Subject == certificate.Issuer);

    private static bool AreEqual(X509Certificate2 first, X509Certificate2 second) =>
        first.RawDataMemory.Span.SequenceEqual(second.RawDataMemory.Span);
}
