using System.ComponentModel;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Connections;

/// <summary>Selects the CAs that verify a server. Immutable.</summary>
public sealed record ConnectionTlsSpec
{
    [Description("Secret key that contains the trusted CA certificates, in PEM format. Defaults to the system's CAs.")]
    public SecretKeyRef? CaSecretRef { get; init; }
}
