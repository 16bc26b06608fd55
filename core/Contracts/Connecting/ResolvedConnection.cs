namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>
/// The address of a Kafka cluster with the certificates and credentials for it. Two instances are equal unless one of
/// these differs, so a comparison detects a rotation. Immutable. Its string form contains no credentials.
/// </summary>
/// <param name="BootstrapServers">Comma-separated <c>host:port</c> addresses.</param>
/// <param name="Tls">Null for plaintext connections.</param>
/// <param name="Sasl">Null if the client authenticates with a certificate or not at all.</param>
public sealed record ResolvedConnection(string BootstrapServers, TlsSettings? Tls = null, SaslSettings? Sasl = null)
{
    /// <summary>The value of <c>security.protocol</c>, such as <c>SASL_SSL</c>.</summary>
    public string SecurityProtocol => (Sasl is null ? "" : "SASL_") + (Tls is null ? "PLAINTEXT" : "SSL");

    public override string ToString() => $"{BootstrapServers} ({SecurityProtocol})";
}
