using System.Collections.Immutable;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Platform.Connections;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters;

/// <summary>
/// Derives the principal of GitOpsKafka from its credentials, because Kafka has no request that reports it. Pure.
/// Source: <c>DefaultKafkaPrincipalBuilder</c> in Kafka.
/// </summary>
public static class OwnPrincipals
{
    private const string CommonNameOid = "2.5.4.3";

    /// <summary>The attribute types that Java writes by name. Source: RFC 2253, section 2.3.</summary>
    private static readonly Dictionary<string, string> AttributeNames = new(StringComparer.Ordinal)
    {
        [CommonNameOid] = "CN",
        ["2.5.4.6"] = "C",
        ["2.5.4.7"] = "L",
        ["2.5.4.8"] = "ST",
        ["2.5.4.9"] = "STREET",
        ["2.5.4.10"] = "O",
        ["2.5.4.11"] = "OU",
        ["0.9.2342.19200300.100.1.1"] = "UID",
        ["0.9.2342.19200300.100.1.25"] = "DC",
    };

    /// <summary>Returns the likely principals. IAM has none, because Kafka's ACLs do not apply to it.</summary>
    public static ImmutableArray<string> Of(ResolvedConnection connection)
    {
        IEnumerable<string> names = connection switch
        {
            { Sasl: SaslSettings.UserPassword login } => [login.User],
            { Sasl: SaslSettings.OAuth client } => [client.ClientId],
            { Sasl: not null } => [],
            { Tls.CertificatePem: { } pem } => NamesOfCertificate(pem),
            _ => ["ANONYMOUS"],
        };
        return [.. names.Select(KafkaPrincipal.Of)];
    }

    /// <summary>Returns the subject, which is Kafka's default, and the common name, which most mappings use.</summary>
    private static List<string> NamesOfCertificate(string pem)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        var attributes = certificate
            .SubjectName.EnumerateRelativeDistinguishedNames(reversed: true)
            .Where(part => !part.HasMultipleElements)
            .Select(part => (Type: part.GetSingleElementType().Value ?? "", Value: part.GetSingleElementValue() ?? ""))
            .ToList();
        var subject = attributes.Select(attribute =>
            $"{AttributeNames.GetValueOrDefault(attribute.Type, attribute.Type)}={Escape(attribute.Value)}"
        );
        var commonNames = attributes.Where(attribute => attribute.Type == CommonNameOid).Select(name => name.Value);
        return [string.Join(',', subject), .. commonNames.Take(1)];
    }

    private static string Escape(string value) =>
        string.Concat(value.Select(letter => ",=+<>#;\"\\".Contains(letter) ? $"\\{letter}" : $"{letter}"));
}
