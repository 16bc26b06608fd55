using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>Retries the topics and users that an external cluster rejected.</summary>
internal sealed class ClusterRetryLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    StatusWriter status,
    TimeProvider time,
    ILogger<ClusterRetryLoop> logger
) : RejectionRetryLoop(caches, assignment, status, time, logger)
{
    protected override ResourceType ServerType => ResourceKinds.ExternalClusters;

    protected override IEnumerable<Dependent> Dependents =>
        [
            new(ResourceKinds.Topics, (live, health, now) => TopicStatus.Of(live, view: null, health, now)),
            new(ResourceKinds.Users, (live, health, now) => UserStatus.Of(live, health, now)),
        ];
}
