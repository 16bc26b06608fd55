namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>The supported SASL mechanisms. Source: https://kafka.apache.org/documentation/#security_sasl.</summary>
internal enum SaslMechanism
{
    /// <summary>Sends the password in cleartext. Use it only with TLS.</summary>
    Plain,

    ScramSha256,
    ScramSha512,
}
