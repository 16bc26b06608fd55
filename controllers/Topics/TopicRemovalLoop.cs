using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>Releases the terminating KafkaTopics that have nothing to wait for.</summary>
internal sealed class TopicRemovalLoop(TopicReleaser remover) : RemovalLoop(ResourceKinds.Topics, remover);
