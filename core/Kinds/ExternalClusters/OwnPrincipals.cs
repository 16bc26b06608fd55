using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>
/// Derives the principal of GitOpsKafka from its credentials, because Kafka has no request that reports it. Pure.
/// Source: <c>DefaultKafkaPrincipalBuilder</c> in Kafka.
/// </summary>
public static class OwnPrincipals
{
    /// <summary>Returns the likely principals. IAM has none, because Kafka's ACLs do not apply to it.</summary>
    /// <param name="tokenSubject">The subject of the OAuth token, or null if it is unknown.</param>
    public static ImmutableArray<string> Of(ResolvedConnection connection, string? tokenSubject = null)
    {
        IEnumerable<string> names = connection switch
        {
            { Sasl: SaslSettings.UserPassword login } => [login.User],
            { Sasl: SaslSettings.OAuth client } => [client.ClientId, tokenSubject ?? client.ClientId],
            { Sasl: not null } => [],
            { Tls.CertificatePem: { } pem } => NamesOfCertificate(pem),
            _ => ["ANONYMOUS"],
        };
        return [.. names.Distinct(StringComparer.Ordinal).Select(name => $"User:{name}")];
    }

    /// <summary>Returns the subject, which is Kafka's default, and the common name, which most mappings use.</summary>
    private static List<string> NamesOfCertificate(string pem)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        var subject = new JavaSubject(certificate.SubjectName.RawData);
        return [.. subject.Names(), .. subject.CommonNames()];
    }
}
