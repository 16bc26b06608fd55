using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;
using k8s.Exceptions;

namespace GitOpsKafka.Clients.Kubernetes.Access;

/// <summary>
/// Verifies an API server and presents a client certificate as kubectl does. KubernetesClient would accept a certificate
/// of the cluster's CA for any name, also trust the system's CAs, and omit the client's intermediate CAs.
/// </summary>
internal static class ApiServerTls
{
    /// <exception cref="KubeConfigException">The CA, the client certificate or its key is invalid.</exception>
    [SuppressMessage("Security", "MA0039", Justification = "kubectl accepts trust anchors that .NET does not.")]
    public static void Configure(
        SslClientAuthenticationOptions options,
        ApiServerTarget target,
        ClientCredential credential
    )
    {
        X509Certificate2Collection trusted = [];
        if (target is { Cluster.SkipTlsVerify: false, CaPem: { } pem })
        {
            trusted = ReadCertificates(pem, "certificate-authority");
            options.CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            };
            options.CertificateChainPolicy.CustomTrustStore.AddRange(trusted);
            options.CertificateChainPolicy.ExtraStore.AddRange(trusted);
        }

        if (!target.Cluster.SkipTlsVerify)
        {
            options.RemoteCertificateValidationCallback = (stream, presented, chain, errors) =>
                (
                    errors == SslPolicyErrors.None
                    || (errors == SslPolicyErrors.RemoteCertificateChainErrors && ReachesAnchor(chain!, trusted))
                ) && HasAlternativeName((X509Certificate2)presented!, ((SslStream)stream).TargetHostName);
        }

        if (credential is { CertificatePem: { } certificate, KeyPem: { } key })
            options.ClientCertificateContext = ReadClientCertificate(certificate, key);
    }

    /// <summary>
    /// .NET falls back to the common name, which kubectl ignores. The cluster's CA also signs client certificates,
    /// whose common name is a user name that the requester chooses.
    /// </summary>
    private static bool HasAlternativeName(X509Certificate2 certificate, string host)
    {
        var name = host.Trim('[', ']');
        return Uri.CheckHostName(name) != UriHostNameType.Unknown
            && certificate.MatchesHostname(name, allowWildcards: true, allowCommonName: false);
    }

    /// <summary>kubectl also trusts a listed certificate that is not a root, such as an intermediate CA.</summary>
    private static bool ReachesAnchor(X509Chain chain, X509Certificate2Collection trusted)
    {
        const X509ChainStatusFlags NoRoot = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot;
        return Array.TrueForAll(chain.ChainStatus, status => (status.Status & ~NoRoot) == X509ChainStatusFlags.NoError)
            && chain.ChainElements.Any(element =>
                trusted.Any(anchor => anchor.RawDataMemory.Span.SequenceEqual(element.Certificate.RawDataMemory.Span))
            );
    }

    private static SslStreamCertificateContext ReadClientCertificate(string certificatePem, string keyPem)
    {
        // A malformed certificate must not be reported as a wrong key.
        _ = ReadCertificates(certificatePem, "client-certificate");
        try
        {
            return PemCertificates.CreateContext(certificatePem, keyPem);
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            throw new KubeConfigException(
                "the client key is not the unencrypted PEM key of the client certificate",
                failure
            );
        }
    }

    private static X509Certificate2Collection ReadCertificates(string pem, string field)
    {
        try
        {
            return PemCertificates.Parse(pem);
        }
        catch (CryptographicException failure)
        {
            throw new KubeConfigException($"{field} contains no valid PEM certificate: {failure.Message}", failure);
        }
    }
}
