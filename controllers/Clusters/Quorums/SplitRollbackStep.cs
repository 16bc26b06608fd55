using GitOpsKafka.Controllers.Clusters.Certificates;
using GitOpsKafka.Controllers.Clusters.Migration;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Controllers.Clusters.Quorums;

/// <summary>Deletes the controllers of a reverted split after Kafka has confirmed that none of them is a voter.</summary>
internal sealed class SplitRollbackStep(MigrationWriter writer, CertificateCleanupStep certificates) : IClusterStep
{
    private const string Role = "controller";

    public async Task<ClusterStepResult> ExecuteAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        if (snapshot.FindEffect<ClusterEffect.SplitNodes>() is not { IsRollback: true } || !run.AreExtraVotersRemoved)
            return new ClusterStepResult.Continue(snapshot);
        if (await writer.CheckRemovalAsync(run, snapshot, Role, cancellationToken) is { } held)
            return held;

        // Only the StatefulSet shows that these belong to the split. Kubernetes keeps each PVC until its pod has ended.
        await writer.DeleteAsync(run, snapshot, ResourceType.PersistentVolumeClaims, Role, cancellationToken);
        await certificates.DeleteAsync(run, snapshot, $"{run.Cluster.Key.Name}-controllers", cancellationToken);
        await writer.DeleteAsync(run, snapshot, ResourceType.StatefulSets, Role, cancellationToken);
        return new ClusterStepResult.Wait("the controllers to be deleted");
    }
}
