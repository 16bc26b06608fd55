using System.Security.Cryptography;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Demo.Prerequisites;

/// <summary>Generates well-formed, random content for the Secrets that a resource references. Thread-safe.</summary>
internal sealed class PlaceholderSecrets(TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(5 * 365);

    private static readonly string[] CaAnnotations =
    [
        ClusterCertificates.ClusterSecretAnnotation,
        ClusterCertificates.ClientsSecretAnnotation,
    ];

    /// <summary>The keys of all types of authentication, except those of a client certificate.</summary>
    private static readonly string[] CredentialKeys =
    [
        ConnectionSecrets.UserKey,
        ConnectionSecrets.PasswordKey,
        ConnectionSecrets.TokenKey,
        ConnectionSecrets.ClientIdKey,
        ConnectionSecrets.ClientSecretKey,
        ConnectionSecrets.AccessKeyIdKey,
        ConnectionSecrets.SecretAccessKeyKey,
    ];

    /// <summary>Returns the content for each reference. Several references can name the same Secret.</summary>
    public IEnumerable<(string Name, Dictionary<string, string> Data)> For(Resource resource)
    {
        // A simulation does not fetch the repository of a GitSource.
        if (resource is GitSource)
            yield break;
        foreach (var annotation in CaAnnotations)
        {
            if (resource.Metadata.Annotations.TryGetValue(annotation, out var name))
                yield return (name, CreateCaFiles());
        }

        foreach (var (property, value) in SpecValues.Of(resource))
        {
            if (value is SecretKeyRef reference)
                yield return (reference.Name, CreateValue(property, reference.Key));
            else if (value is CertificateAndKey pair)
                yield return (pair.SecretName, CreateCertificate(pair));
            else if (value is ObjectRef secret && property.EndsWith("SecretRef", StringComparison.Ordinal))
                yield return (secret.Name, CreateCredentials());
        }
    }

    private static string CreateText() => RandomNumberGenerator.GetHexString(64, lowercase: true);

    private Dictionary<string, string> CreateValue(string property, string key)
    {
        var value = property switch
        {
            "Ca" or "CaSecretRef" or "TrustedCertificates" or "ClientAuthorities" => CreateCa().CertificatesPem,
            "Users" => $"admin:{CreateText()},admin",
            _ => CreateText(),
        };
        return new(StringComparer.Ordinal) { [key] = value };
    }

    private Dictionary<string, string> CreateCredentials()
    {
        var data = CreateCertificate(new CertificateAndKey());
        foreach (var key in CredentialKeys)
            data[key] = CreateText();
        return data;
    }

    private Dictionary<string, string> CreateCertificate(CertificateAndKey files)
    {
        var names = new NodeNames("placeholder", ["placeholder.invalid"]);
        var issued = CertificateIssuer.ForNode(CreateCa(), null, names, Lifetime / 2, time.GetUtcNow());
        return new(StringComparer.Ordinal) { [files.Certificate] = issued.ChainPem, [files.Key] = issued.Key.Reveal() };
    }

    private Dictionary<string, string> CreateCaFiles()
    {
        var ca = CreateCa();
        return new(StringComparer.Ordinal)
        {
            [CertificateSecrets.CertificateFile] = ca.CertificatesPem,
            [CertificateSecrets.KeyFile] = ca.Key.Reveal(),
        };
    }

    private CertificateAuthority CreateCa() =>
        CertificateAuthority.Create($"placeholder-{RandomNumberGenerator.GetHexString(8)}", Lifetime, time.GetUtcNow());
}
