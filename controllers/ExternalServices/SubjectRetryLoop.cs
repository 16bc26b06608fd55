using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Retries the Schemas that an external registry rejected.</summary>
internal sealed class SubjectRetryLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    StatusWriter status,
    TimeProvider time,
    ILogger<SubjectRetryLoop> logger
) : RejectionRetryLoop(caches, assignment, status, time, logger)
{
    protected override ResourceType ServerType => ResourceKinds.ExternalRegistries;

    protected override IEnumerable<Dependent> Dependents => [new(ResourceKinds.Schemas, SubjectStatus.Of)];
}
