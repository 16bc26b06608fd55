using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Teardowns;

/// <summary>
/// Tears down terminating clusters, regardless of who deleted them. It takes the next step after each watch event. Its
/// only in-memory state is what it has already reported.
/// </summary>
internal sealed class TeardownLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    IKubernetesApi kubernetes,
    ClusterReader observer,
    TeardownReporter reporter,
    TimeProvider time,
    ILogger<TeardownLoop> logger
) : ClusterLoop(caches, time)
{
    private readonly MessageDeduplicator _failures = new(time);

    protected override bool ShouldReconcile(KubeObject cluster) =>
        cluster.IsTerminating && TeardownFinalizer.IsSetOn(cluster);

    protected override async Task<bool> ReconcileAsync(
        KubeObject cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        // No watch event signals that the cluster was reassigned to this worker, so it is checked again shortly.
        if (!assignment.Owns(ResourceKinds.ResourceOf(cluster.Key)))
            return false;
        using var writes = WriteScope.Begin(ResourceKinds.ResourceOf(cluster.Key));
        try
        {
            var hasAdvanced = await AdvanceAsync(cluster, observed, cancellationToken);
            _failures.Clear(cluster);
            return hasAdvanced;
        }
        catch (Exception exception) when (exception is KubernetesApiException or DeletionDeniedException)
        {
            if (_failures.IsNew(cluster, exception.Message))
                logger.TeardownFailed(exception, ResourceKinds.ResourceOf(cluster.Key));
            return false;
        }
    }

    /// <summary>
    /// Takes the next step. The caches of different kinds are not synchronized: a StatefulSet may disappear before its
    /// last pod appears. An irreversible step is therefore verified against the API server first.
    /// </summary>
    /// <returns>False if the caches were outdated.</returns>
    private async Task<bool> AdvanceAsync(
        KubeObject cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var teardown = Teardown.Of(cluster, observed);
        var isIrreversible = teardown.Stage == TeardownStage.Done || !teardown.ToDelete.IsEmpty;
        if (
            isIrreversible
            && Teardown.Of(cluster, await observer.ObserveClusterAsync(cluster.Key, cancellationToken)).Stage
                != teardown.Stage
        )
            return false;
        await reporter.ReportAsync(cluster, observed, teardown, cancellationToken);
        foreach (var target in teardown.ToDelete)
            await kubernetes.DeleteAsync(target.Key, target.Uid, cancellationToken);
        if (teardown.Stage == TeardownStage.Done)
        {
            await kubernetes.RemoveFinalizerAsync(cluster, MetadataKeys.TeardownFinalizer, cancellationToken);
            reporter.Remove(cluster);
        }

        return true;
    }
}
