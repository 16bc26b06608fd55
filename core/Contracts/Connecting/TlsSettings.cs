namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>The certificates of a TLS client. Immutable. Its string form contains no key.</summary>
public sealed record TlsSettings
{
    /// <summary>The trusted CA certificates in PEM format, or null to trust the system's CAs.</summary>
    public string? CaPem { get; init; }

    /// <summary>The client certificate and its intermediate certificates in PEM format, or null without mTLS.</summary>
    public string? CertificatePem { get; init; }

    /// <summary>The unencrypted private key of <see cref="CertificatePem"/> in PEM format.</summary>
    public SensitiveText? KeyPem { get; init; }

    /// <summary>The name that every server certificate must have, or null for the host of each connection.</summary>
    public string? ServerName { get; init; }

    /// <summary>Only a client properties file can turn this check off. A resource cannot.</summary>
    public bool VerifiesHostName { get; init; } = true;

    /// <summary>Only a client properties file can turn this check off. A resource cannot.</summary>
    public bool VerifiesCertificate { get; init; } = true;

    public override string ToString() => CertificatePem is null ? "TLS" : "mTLS";
}
