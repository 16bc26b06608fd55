using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>
/// How to connect to a Kafka cluster that GitOpsKafka does not run. It contains no credentials, only the names of
/// Secrets in the namespace of its resource. Immutable.
/// </summary>
public sealed record KafkaConnectionSpec
{
    [Required, MinLength(1), MaxLength(4096)]
    [Description("Comma-separated `host:port` addresses of one or more brokers.")]
    public string BootstrapServers { get; init; } = "";

    [Description("Enables TLS with host name verification. Use `{}` to trust the system's CAs. Omit it for plaintext.")]
    public ConnectionTlsSpec? Tls { get; init; }

    [Description(
        "How GitOpsKafka authenticates. Omit it for a listener without authentication. If it uses a password, "
            + "the Secret of each KafkaUser with a generated password has client.properties for the same listener."
    )]
    public KafkaAuthenticationSpec? Authentication { get; init; }

    /// <summary>Returns the names of the referenced Secrets, without duplicates.</summary>
    public IReadOnlyList<string> SecretNames()
    {
        string?[] names =
        [
            Tls?.CaSecretRef?.Name,
            Authentication?.SecretRef?.Name,
            Authentication?.Oauth?.CaSecretRef?.Name,
        ];
        return [.. names.OfType<string>().Distinct(StringComparer.Ordinal)];
    }
}
