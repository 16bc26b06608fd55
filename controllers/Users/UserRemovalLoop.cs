using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Users;

/// <summary>Finalizes the KafkaUsers that are being deleted.</summary>
internal sealed class UserRemovalLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    UserRemover remover,
    TimeProvider time,
    ILogger<UserRemovalLoop> logger
) : RemovalLoop(caches, assignment, ResourceKinds.Users, remover, time, logger);
