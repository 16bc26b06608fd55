using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// References a certificate and its private key in a Secret. The default keys are those of a <c>kubernetes.io/tls</c>
/// Secret. Immutable.
/// </summary>
public record CertificateAndKey
{
    [Required, MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the Secret, in the same namespace.")]
    public string SecretName { get; init; } = "";

    [DefaultValue("tls.crt"), MinLength(1), MaxLength(253)]
    [Description("Secret key that contains the certificate and any intermediate CA certificates, in PEM format.")]
    public string Certificate { get; init; } = "tls.crt";

    [DefaultValue("tls.key"), MinLength(1), MaxLength(253)]
    [Description("Secret key that contains the private key, in PEM format.")]
    public string Key { get; init; } = "tls.key";
}
