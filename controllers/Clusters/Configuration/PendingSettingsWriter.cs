using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Clusters.Configuration;

/// <summary>Adds and removes the annotation that <see cref="PendingSettings"/> reads. Thread-safe.</summary>
internal sealed class PendingSettingsWriter(IKubernetesApi kubernetes)
{
    /// <summary>Writes nothing if the annotation is already as requested.</summary>
    public async Task SetAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        bool isPending,
        CancellationToken cancellationToken
    )
    {
        if (
            PendingSettings.Exist(run.Cluster, snapshot.Observed) == isPending
            || SettingFiles.BrokerConfigMap(run.Cluster, snapshot.Observed) is not { } live
        )
        {
            return;
        }

        var patch = live.ToAnnotationPatch(PendingSettings.Annotation, isPending ? "true" : null);
        await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
    }
}
