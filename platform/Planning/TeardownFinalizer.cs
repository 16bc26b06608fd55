using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// The finalizer that delays the deletion of a KafkaCluster until it has shut down in order, of a KafkaUser until its
/// access is revoked, and of a KafkaConnector until it has stopped. Source:
/// https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/.
/// </summary>
public static class TeardownFinalizer
{
    public static bool IsSetOn(KubeObject live) => live.HasFinalizer(MetadataKeys.TeardownFinalizer);

    internal static KubeObject AddTo(KubeObject manifest)
    {
        if (
            manifest.Key.Type.Kind is not (KafkaCluster.KindName or KafkaUser.KindName or KafkaConnector.KindName)
            || IsSetOn(manifest)
        )
            return manifest;
        var json = manifest.ToNode();
        var metadata = json["metadata"]!.AsObject();
        if (metadata["finalizers"] is JsonArray finalizers)
            finalizers.Add(MetadataKeys.TeardownFinalizer);
        else
            metadata["finalizers"] = new JsonArray(MetadataKeys.TeardownFinalizer);
        return KubeObject.Of(manifest.Key.Type, json);
    }
}
