using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Mirrors;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>Finalizes the KafkaMirrors that are being deleted.</summary>
internal sealed class MirrorRemovalLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    MirrorRemover remover,
    TimeProvider time,
    ILogger<MirrorRemovalLoop> logger
) : RemovalLoop(caches, assignment, MirrorKind.Instance.Type, remover, time, logger);
