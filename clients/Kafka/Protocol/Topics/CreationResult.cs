using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

/// <summary>The result of one topic in a CreateTopics response. Immutable.</summary>
/// <param name="Config">Its effective configuration according to the controller. It can be empty.</param>
internal sealed record CreationResult(string Topic, Error Error, IReadOnlyDictionary<string, string> Config);
