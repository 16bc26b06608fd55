using System.Collections.Immutable;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>The cluster metadata as one broker reports it. Immutable.</summary>
/// <param name="Topics">The requested topics, including internal ones.</param>
internal sealed record MetadataView(KafkaView Cluster, ImmutableArray<TopicMetadataResponse> Topics);
