using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Status;

namespace GitOpsKafka.Worker.Clusters.Teardowns;

/// <summary>
/// Reports the progress of a teardown in the status, and each stage once as a Kubernetes event and in the log. Another
/// worker may report a stage again.
/// </summary>
internal sealed class TeardownReporter(
    StatusWriter status,
    KubernetesEventRecorder events,
    ILogger<TeardownReporter> logger
)
{
    private readonly ConcurrentDictionary<string, TeardownStage> _reportedStages = new(StringComparer.Ordinal);

    public async Task ReportAsync(
        KubeObject cluster,
        ObservedState observed,
        Teardown teardown,
        CancellationToken cancellationToken
    )
    {
        if (!_reportedStages.TryGetValue(cluster.Uid, out var reportedStage) || reportedStage != teardown.Stage)
        {
            _reportedStages[cluster.Uid] = teardown.Stage;
            logger.TeardownStageStarted(ResourceKinds.ResourceOf(cluster.Key), teardown.Description);
            await events.RecordAsync(
                cluster,
                ReasonFor(teardown.Stage),
                teardown.Description,
                teardown.Stage == TeardownStage.Held,
                cancellationToken
            );
        }

        // Skip the final status, because the resource is about to be deleted.
        if (teardown.Stage != TeardownStage.Done)
            await status.WriteAsync(
                cluster,
                ClusterStatus.ForTeardown(cluster, observed, teardown, status.Now),
                cancellationToken
            );
    }

    public void Remove(KubeObject cluster) => _reportedStages.TryRemove(cluster.Uid, out _);

    private static string ReasonFor(TeardownStage stage) =>
        stage switch
        {
            TeardownStage.Held => "DeletionProtected",
            TeardownStage.Leaving => "LeavingObjects",
            TeardownStage.Brokers => "DeletingBrokers",
            TeardownStage.Controllers => "DeletingControllers",
            TeardownStage.Ensemble => "DeletingZooKeeper",
            TeardownStage.Claims => "DeletingVolumes",
            TeardownStage.Done => "TornDown",
            _ => throw new System.Diagnostics.UnreachableException(),
        };
}
