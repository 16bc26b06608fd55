using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>Selects the certificates of an HTTPS connection. Immutable.</summary>
public sealed record HttpTlsSpec
{
    [Description("Secret key that contains the trusted CA certificates, in PEM format. Defaults to the system's CAs.")]
    public SecretKeyRef? CaSecretRef { get; init; }

    [MinLength(1), MaxLength(ServerNames.MaxLength)]
    [Description("The name that the server's certificate must have. Defaults to the host of the URL.")]
    public string? ServerName { get; init; }

    [Description("Secret with the keys `tls.crt` and `tls.key`, which GitOpsKafka presents for mTLS.")]
    public ObjectRef? ClientCertificateSecretRef { get; init; }
}
