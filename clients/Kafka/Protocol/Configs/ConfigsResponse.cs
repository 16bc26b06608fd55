using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Configs;

/// <summary>The configuration of one topic or broker in a DescribeConfigs response. Immutable.</summary>
/// <param name="Name">The topic name or the broker id.</param>
/// <param name="Error">The reason why no configuration was returned; NoError on success.</param>
internal sealed record ConfigsResponse(string Name, Error Error, ImmutableArray<SettingResponse> Settings);
