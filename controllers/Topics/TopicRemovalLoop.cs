using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>Releases the terminating KafkaTopics that have nothing to wait for.</summary>
internal sealed class TopicRemovalLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    TopicReleaser remover,
    TimeProvider time,
    ILogger<TopicRemovalLoop> logger
) : RemovalLoop(caches, assignment, ResourceKinds.Topics, remover, time, logger);
