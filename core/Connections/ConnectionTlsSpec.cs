using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>Selects the CAs that verify a server. Immutable.</summary>
public sealed record ConnectionTlsSpec
{
    [Description(
        "Secret key that contains the trusted CA certificates, in PEM format. Defaults to the system's CAs. It "
            + "can be a root CA, an issuing CA, or a broker's self-signed certificate. Revocation is not checked, and "
            + "an issuing CA without its root can stay trusted after it has expired."
    )]
    public SecretKeyRef? CaSecretRef { get; init; }

    [MinLength(1), MaxLength(ServerNames.MaxLength)]
    [Description(
        "The name that the certificate of every broker must have, if it lacks the broker's own address. Requires "
            + "caSecretRef. The client.properties of a KafkaUser still verify host names, so applications must disable "
            + "that check themselves."
    )]
    public string? ServerName { get; init; }
}
