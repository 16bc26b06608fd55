using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>Configures how Connect workers authenticate to an external Kafka cluster. Immutable.</summary>
public sealed record ClientAuthentication
{
    [Required, Description("Authentication type: mtls, scram-sha-256, scram-sha-512 or plain.")]
    public ClientAuthenticationType Type { get; init; }

    [Description("Client certificate and private key for mtls.")]
    public CertificateAndKey? CertificateAndKey { get; init; }

    [MinLength(1), MaxLength(256), Description("User name for the SCRAM and plain types.")]
    public string? Username { get; init; }

    [Description("Password for the SCRAM and plain types.")]
    public SecretValue? Password { get; init; }

    [Description(CleartextCredentials.FieldDescription)]
    public bool? AllowCleartext { get; init; }
}

public enum ClientAuthenticationType
{
    [JsonStringEnumMemberName("mtls")]
    Mtls,

    [JsonStringEnumMemberName("scram-sha-256")]
    ScramSha256,

    [JsonStringEnumMemberName("scram-sha-512")]
    ScramSha512,

    [JsonStringEnumMemberName("plain")]
    Plain,
}
