using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Backups.Status;

namespace GitOpsKafka.Worker.Backups;

/// <summary>
/// Releases a terminating KafkaRestore once its topics are no longer fenced. If no pod is left to remove the fence, it
/// releases the resource and reports that in the audit log, in a Kubernetes event and in the log. Thread-safe.
/// </summary>
internal sealed class RestoreFinalizer(
    IKubernetesApi kubernetes,
    IEventPublisher publisher,
    KubernetesEventRecorder events,
    ILogger<RestoreFinalizer> logger
)
{
    /// <param name="restore">The resource with its latest status.</param>
    /// <param name="pods">The response to the request that canceled the restore.</param>
    /// <returns>False if the resource must remain.</returns>
    public async Task<bool> TryReleaseAsync(
        KubeObject live,
        KafkaRestore restore,
        PodObservation pods,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (restore.NeedsPod)
        {
            if (await FindEndAsync(live, restore, pods, observed, cancellationToken) is not { } end)
                return false;

            await publisher.PublishAsync([end], cancellationToken);
            if (end.Reason == RestoreStatus.FenceRemains)
            {
                logger.RestoreFenceRemains(restore.Key, end.Message!);
                await events.RecordAsync(live, end.Reason, end.Message!, isWarning: true, cancellationToken);
            }
        }

        await kubernetes.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
        return true;
    }

    /// <returns>The event that ends the restore without the pod's confirmation; null to wait for the pod.</returns>
    private async Task<PlatformEvent.RestoreFinished?> FindEndAsync(
        KubeObject live,
        KafkaRestore restore,
        PodObservation pods,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var isFenced = restore.Status?.Fenced == true;
        var statefulSet = await kubernetes.GetAsync(BackupRenderer.StatefulSetKeyOf(restore.Key), cancellationToken);
        var cluster = await kubernetes.GetAsync(
            ResourceKinds.ObjectOf(ResourceKinds.ParentOf(live)!),
            cancellationToken
        );
        if (cluster is null || (cluster.IsTerminating && !DeletionProtection.IsEnabled(cluster)))
            return RestoreStatus.Abandoned(restore, remainsFenced: false);
        if (statefulSet is null or { IsTerminating: true })
            return RestoreStatus.Abandoned(restore, isFenced);
        if (isFenced || restore.Status?.Phase is not (null or RestorePhase.Pending))
            return null;

        // A pod that never ran, or that cannot open the store, has not fenced anything.
        var hasNotBegun = pods.Report is { } report
            ? report is { Restore: null, Fault: not null }
            : !PodProblems.HasStarted(observed.Find(BackupRenderer.PodKeyOf(restore.Key)));
        return hasNotBegun ? RestoreStatus.Abandoned(restore, remainsFenced: false) : null;
    }
}
