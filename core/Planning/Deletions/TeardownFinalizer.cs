using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// The finalizer that delays a deletion until a worker has cleaned up, for example by stopping the nodes of a cluster
/// in order. See <see cref="DeletionPolicy.NeedsTeardown"/>. Source:
/// https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/.
/// </summary>
public static class TeardownFinalizer
{
    public static bool IsSetOn(KubeObject live) => live.HasFinalizer(MetadataKeys.TeardownFinalizer);

    internal static KubeObject AddTo(KubeObject manifest)
    {
        var kind = ResourceKinds.Get(manifest.Key.Type.Kind);
        if (!(kind.Deletion.NeedsTeardown || kind.PropagatesDeletion(manifest)) || IsSetOn(manifest))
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
