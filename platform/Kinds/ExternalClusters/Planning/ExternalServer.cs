using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;

/// <summary>What <see cref="ExternalPlanning"/> reads from the resource of an external server. Immutable.</summary>
/// <param name="Noun">The server in messages, such as <c>Kafka</c>.</param>
/// <param name="CheckedGeneration">
/// The generation whose connection was last checked; null before the first check.
/// </param>
internal sealed record ExternalServer(ResourceKey Key, string Noun, ManagementMode Mode, long? CheckedGeneration);
