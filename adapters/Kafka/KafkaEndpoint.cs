using GitOpsKafka.Platform.Credentials;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>The bootstrap address of a managed cluster and the credentials for it. Immutable.</summary>
/// <param name="Credentials">Null for plaintext connections.</param>
internal sealed record KafkaEndpoint(string Bootstrap, KafkaCredentials? Credentials = null);
