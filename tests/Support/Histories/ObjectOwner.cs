using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Finds the resource that a Kubernetes object belongs to.</summary>
internal static class ObjectOwner
{
    /// <summary>
    /// Derives the owner from the object's name. A generated name starts with the cluster name, except that a PVC name
    /// has the volume name before it.
    /// </summary>
    public static ResourceKey Of(ObjectKey key) =>
        ResourceKinds.Find(key.Type.Kind) is not null
            ? ResourceKey.Of(key.Type.Kind, key.Namespace, key.Name)
            : ResourceKey.Of(
                KafkaCluster.KindName,
                key.Namespace,
                key.Name.Split('-')[key.Type == ResourceType.PersistentVolumeClaims ? 2 : 0]
            );
}
