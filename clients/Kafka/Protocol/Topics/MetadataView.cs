namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

/// <summary>The cluster metadata as one broker reports it. Immutable.</summary>
/// <param name="Topics">The requested topics, including internal ones.</param>
internal sealed record MetadataView(KafkaView Cluster, ImmutableArray<TopicMetadataResponse> Topics);
