using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Retries the connectors that an external Connect cluster rejected.</summary>
internal sealed class ConnectorRetryLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    StatusWriter status,
    TimeProvider time,
    ILogger<ConnectorRetryLoop> logger
) : RejectionRetryLoop(caches, assignment, status, time, logger)
{
    protected override ResourceType ServerType => ResourceKinds.ExternalConnects;

    protected override IEnumerable<Dependent> Dependents => [new(ResourceKinds.Connectors, ConnectorStatus.Of)];
}
