using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Connectors;

/// <summary>Finalizes the KafkaConnectors that are being deleted.</summary>
internal sealed class ConnectorRemovalLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    ConnectorRemover remover,
    TimeProvider time,
    ILogger<ConnectorRemovalLoop> logger
) : RemovalLoop(caches, assignment, ResourceKinds.Connectors, remover, time, logger);
