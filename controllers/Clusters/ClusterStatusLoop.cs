using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.Clusters.Monitoring;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Kinds.Clusters.Status;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>Keeps the status of every KafkaCluster up to date.</summary>
internal sealed class ClusterStatusLoop(
    WatchCaches caches,
    WorkTracker workTracker,
    WorkerAssignment assignment,
    ClusterIdCache ids,
    MetadataFactsCache metadata,
    HealthResultCache health,
    SlaEvaluator sla,
    StatusWriter status,
    PodProblemLoop podProblems,
    TimeProvider time,
    ILogger<ClusterStatusLoop> logger
) : StatusLoop(caches, workTracker, assignment, status, podProblems, time, logger)
{
    private readonly MessageDeduplicator _unreadable = new(time);

    protected override IReadOnlyList<ResourceType> Types { get; } = [ResourceKinds.Clusters];

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        ids.Changed += RequestPass;
        metadata.Changed += RequestPass;
        health.Changed += RequestPass;
        sla.Changed += RequestPass;
        try
        {
            await base.RunAsync(cancellationToken);
        }
        finally
        {
            ids.Changed -= RequestPass;
            metadata.Changed -= RequestPass;
            health.Changed -= RequestPass;
            sla.Changed -= RequestPass;
        }
    }

    protected override object? StatusOf(KubeObject live, ObservedState observed)
    {
        // This includes a terminating cluster, which is not torn down because its generated objects are unknown.
        if (!ReadableClusters.Contains(live))
        {
            if (_unreadable.IsNew(live, $"{live.Generation}"))
                Logger.ClusterUnreadable(ResourceKinds.ResourceOf(live.Key));
            return ClusterStatus.ForUnreadable(live, Time.GetUtcNow());
        }

        // The teardown writes the status of a terminating cluster.
        if (live.IsTerminating)
            return null;
        if (!IsOwned(live))
        {
            metadata.RemoveIfReported(live);
            return null;
        }

        return ClusterStatus.Of(
            live,
            observed,
            GetCurrentWork(live, observed),
            Time.GetUtcNow(),
            ids.Get(live.Uid),
            health.Get(live.Uid),
            metadata.GetUnreported(live),
            sla.GetStatus(live.Uid)
        );
    }

    /// <summary>
    /// Returns the current work, and clears a retried failure if the cluster became ready after its change timed out.
    /// No further change is requested in that case, so nothing else would clear it.
    /// </summary>
    private Work? GetCurrentWork(KubeObject cluster, ObservedState observed)
    {
        var key = ResourceKinds.ResourceOf(cluster.Key);
        if (
            WorkTracker.Get(key) is { IsRetried: true } failed
            && ClusterStatus.IsDone(cluster, observed)
            && !AwaitsConfirmation(failed, cluster, observed)
        )
            WorkTracker.Remove(key, failed);
        return WorkTracker.Get(key) ?? UnmanagedClusterWork.Of(cluster, observed);
    }

    /// <summary>
    /// The retry of a pending configuration can be refused before the status has shown that it started. Without the
    /// failure, the status would not change, and the reconciler would wait for that attempt for minutes.
    /// </summary>
    private static bool AwaitsConfirmation(Work failed, KubeObject cluster, ObservedState observed) =>
        failed.Failure?.Code == FailedAttempt.UpdateUnconfirmed
        && PendingSettings.Exist(ReadableClusters.Read(cluster), observed);
}
