using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Worker.Clusters.Automation;
using GitOpsKafka.Worker.Clusters.Growth;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Upgrades;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>Keeps the status of every KafkaCluster up to date.</summary>
internal sealed class ClusterStatusLoop(
    WorkTracker workTracker,
    WorkerAssignment assignment,
    UncachedObserver observer,
    MetadataFactsCache metadata,
    HealthResultCache health,
    SlaEvaluator sla,
    AutomationStatusCache automation,
    DiskHistory disks,
    StatusWriter status,
    PodProblemLoop podProblems,
    TimeProvider time,
    ILogger<ClusterStatusLoop> logger
) : StatusLoop(workTracker, assignment, status, podProblems)
{
    private readonly MessageDeduplicator _unreadable = new(time);

    public override LoopSettings Settings { get; } =
        SettingsFor([ResourceKinds.Clusters], type =>
            WatchCaches.IsWorkloadType(type) || type == ResourceType.KafkaOperations
        );

    public override bool DependsOn(KubeObject live, ObjectKey changed) => ClusterLoop.CanAffect(changed, live);

    public override void Subscribe(Action<Predicate<KubeObject>> trigger)
    {
        base.Subscribe(trigger);
        metadata.Changed += OnChanged;
        health.Changed += OnChanged;
        sla.Changed += OnChanged;
        automation.Changed += OnChanged;
        disks.Changed += OnChanged;

        void OnChanged(string uid) => trigger(live => live.Uid == uid);
    }

    /// <summary>
    /// First clears a retried failure if the cluster became ready after its change timed out. No further change is
    /// requested in that case, so nothing else would clear it. The API server must confirm the cached cluster, because
    /// a version from before the failed change also has no remaining work.
    /// </summary>
    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (cluster, observed) = (item.Live, item.Observed);
        if (
            WorkTracker.Get(item.Resource) is { IsRetried: true } failed
            && !cluster.IsTerminating
            && ReadableClusters.Contains(cluster)
            && ClusterStatus.IsDone(cluster, observed)
            && !AwaitsConfirmation(failed, cluster)
            && await observer.GetLiveAsync(item.Resource, cancellationToken) is { } latest
            && latest.ResourceVersion == cluster.ResourceVersion
        )
            WorkTracker.Remove(item.Resource, failed);

        // A worker can find a block before the reconciler, and a block does not make a healthy cluster unready.
        if (WorkTracker.Get(item.Resource) is { Failure: { } block } work && block == ReportedBlock.Of(cluster)?.Reason)
            WorkTracker.Remove(item.Resource, work);
        return await base.ReconcileAsync(item, cancellationToken);
    }

    protected override object? StatusOf(KubeObject live, ObservedState observed, DateTimeOffset now)
    {
        // This includes a terminating cluster, which is not torn down because its generated objects are unknown.
        if (!ReadableClusters.Contains(live))
        {
            if (_unreadable.IsNew(live, $"{live.Generation}"))
                logger.ClusterUnreadable(ResourceKinds.ResourceOf(live.Key));
            return ClusterStatus.ForUnreadable(live, now);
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
            WorkTracker.Get(ResourceKinds.ResourceOf(live.Key)) ?? UnmanagedClusterWork.Of(live, observed),
            now,
            health.Get(live.Uid),
            metadata.GetUnreported(live),
            sla.GetStatus(live.Uid)
        ) with
        {
            Automation = automation.GetEnabled(live),
            DiskForecast = disks.ForecastOf(live.Uid),
        };
    }

    /// <summary>
    /// The retry of a pending configuration can be refused before the status has shown that it started. Without the
    /// failure, the status would not change, and the reconciler would wait for that attempt for minutes.
    /// </summary>
    private static bool AwaitsConfirmation(Work failed, KubeObject cluster) =>
        failed.Failure?.Code == FailedAttempt.UpdateUnconfirmed && PendingSettings.Exist(cluster);
}
