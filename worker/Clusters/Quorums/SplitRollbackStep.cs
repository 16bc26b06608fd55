using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Migration;

namespace GitOpsKafka.Worker.Clusters.Quorums;

/// <summary>Deletes the controllers of a reverted split after Kafka has confirmed that none of them is a voter.</summary>
internal sealed class SplitRollbackStep(
    MigrationWriter writer,
    IKubernetesApi kubernetes,
    CertificateCleanupStep certificates
) : IClusterStep
{
    private const string Role = "controller";

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.SplitNodes>() is not { IsRollback: true } || !run.AreExtraVotersRemoved)
            return new ClusterStepResult.Continue();
        if (await writer.CheckRemovalAsync(run, Role, cancellationToken) is { } held)
            return held;

        // The StatefulSet comes last, because only it shows that the PVCs belong to the split. It would recreate those of
        // its pods.
        if (
            Find(ResourceType.StatefulSets).SingleOrDefault(live => live.At("spec", "replicas")?.GetInt32() > 0) is
            { } running
        )
        {
            var patch = running.ToApplyPatch("spec", new JsonObject { ["replicas"] = 0 });
            await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
        }

        if (Find(ResourceType.Pods).Any())
            return new ClusterStepResult.Wait("the controllers to terminate");
        if (await writer.DeleteAsync(run, ResourceType.PersistentVolumeClaims, Role, cancellationToken))
            return new ClusterStepResult.Wait("the PVCs of the controllers to be deleted");
        await certificates.DeleteAsync(run, $"{run.Cluster.Key.Name}-controllers", cancellationToken);
        await writer.DeleteAsync(run, ResourceType.StatefulSets, Role, cancellationToken);
        return new ClusterStepResult.Wait("the controllers to be deleted");

        IEnumerable<KubeObject> Find(ResourceType type) =>
            LiveMigration.ObjectsOf(run.Cluster, type, Role, run.Observed);
    }
}
