using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Decides whether the certificate of a server is accepted, and explains why not. Thread-safe.</summary>
/// <param name="options">The result of <see cref="TlsClientOptions.Create"/> for the same settings.</param>
/// <param name="server">The noun for the server, such as <c>broker</c>.</param>
/// <param name="host">The host to which the client connects.</param>
internal sealed class ServerVerifier(
    TlsSettings tls,
    SslClientAuthenticationOptions options,
    string server,
    string host
)
{
    private const int MaxListedNames = 5;

    /// <returns>Null if the certificate is accepted.</returns>
    public string? FindProblem(X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (certificate is not X509Certificate2 presented)
            return $"the {server} sent no certificate";
        if (!tls.VerifiesCertificate)
            return null;
        if (options.CertificateChainPolicy is { } policy)
            errors = TrustAnchors.RemainingErrors(errors, chain, policy.CustomTrustStore);
        if ((errors & ~SslPolicyErrors.RemoteCertificateNameMismatch) != SslPolicyErrors.None)
            return DescribeDistrust(presented, chain);

        var hasName = tls.ServerName is { } expected
            ? presented.MatchesHostname(expected)
            : !tls.VerifiesHostName || errors == SslPolicyErrors.None;
        return hasName
            ? null
            : $"the {server}'s certificate is not valid for the name {tls.ServerName ?? host}, only for "
                + $"{string.Join(", ", NamesOf(presented).Take(MaxListedNames))} "
                + $"({SslPolicyErrors.RemoteCertificateNameMismatch}); connect to one of its names, or set one as "
                + "the expected server name";
    }

    private string DescribeDistrust(X509Certificate2 certificate, X509Chain? chain)
    {
        var statuses = (chain?.ChainStatus ?? []).Select(status => status.Status).Distinct().ToList();
        var listed = string.Join(", ", statuses);
        return statuses.Contains(X509ChainStatusFlags.NotTimeValid)
            ? $"the {server}'s certificate or its CA has expired or is not valid yet ({listed}); renew it"
            : $"the {server}'s certificate from \"{certificate.Issuer}\" is not trusted ({listed}); add its issuing CA "
                + "or its root CA to the trusted certificates";
    }

    /// <summary>The common name counts only in a certificate that has no alternative names.</summary>
    private static IEnumerable<string> NamesOf(X509Certificate2 certificate) =>
        certificate
            .Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(names => names.EnumerateDnsNames().Concat(names.EnumerateIPAddresses().Select(ip => $"{ip}")))
            .DefaultIfEmpty(certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false));
}
