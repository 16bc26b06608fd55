namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>How a backup or a restore connects to Kafka. The default is plaintext. Immutable.</summary>
public sealed record KafkaConnection
{
    /// <summary>Comma-separated <c>host:port</c> addresses.</summary>
    public required string Bootstrap { get; init; }

    /// <summary>The PEM file with the CA certificates that verify the brokers.</summary>
    public string? CaFile { get; init; }

    /// <summary>The PEM file with the client certificate.</summary>
    public string? CertificateFile { get; init; }

    /// <summary>The PEM file with the private key of the client certificate.</summary>
    public string? KeyFile { get; init; }

    /// <summary>Replaces the three files for a cluster that GitOpsKafka does not run. Null otherwise.</summary>
    public ExternalTarget? External { get; init; }
}
