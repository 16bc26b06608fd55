using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Karapace;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Karapace;

/// <summary>Keeps the status of every SchemaRegistry and RestProxy up to date.</summary>
internal sealed class KarapaceStatusLoop(
    WatchCaches caches,
    WorkTracker workTracker,
    WorkerAssignment assignment,
    StatusWriter status,
    PodProblemLoop podProblems,
    TimeProvider time,
    ILogger<KarapaceStatusLoop> logger
) : StatusLoop(caches, workTracker, assignment, status, podProblems, time, logger)
{
    protected override IReadOnlyList<ResourceType> Types { get; } = [ResourceKinds.Registries, ResourceKinds.Proxies];

    /// <summary>Includes users, as which the pods authenticate, and schemas, which the status counts.</summary>
    protected override bool IsInput(ResourceType type) =>
        base.IsInput(type) || type == ResourceKinds.Users || type == ResourceKinds.Schemas;

    protected override object? StatusOf(KubeObject live, ObservedState observed)
    {
        if (live.IsTerminating || !IsOwned(live))
            return null;

        var work = WorkTracker.Get(ResourceKinds.ResourceOf(live.Key));
        return KarapaceStatus.Of(live, observed, work, Time.GetUtcNow());
    }
}
