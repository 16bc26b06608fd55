using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Configuration;

/// <summary>Adds and removes the annotation that <see cref="PendingSettings"/> reads. Thread-safe.</summary>
internal sealed class PendingSettingsWriter(IKubernetesApi kubernetes)
{
    private static readonly ApplyOptions Options = new(MetadataKeys.PendingSettingsManager);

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

        var metadata = new JsonObject();
        if (isPending)
            metadata["annotations"] = new JsonObject { [PendingSettings.Annotation] = "true" };
        await kubernetes.ApplyAsync(live.ToApplyPatch("metadata", metadata), Options, cancellationToken);
    }
}
