using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>Renders the metadata of a role's objects, from which the <see cref="ClusterLayout"/> is derived.</summary>
internal static class RoleMetadata
{
    public static V1ObjectMeta OfStatefulSet(NodeRoleView role)
    {
        var metadata = Of(role, ResourceType.StatefulSets, role.Name);
        Annotate(metadata, MetadataKeys.DetachedPods, NumberList.Format(DetachedPods.OrdinalsOf(role)));
        Annotate(metadata, RemovedVolumes.Annotation, (role.RemovedVolumes with { Released = [] }).Serialize());
        return metadata;
    }

    public static V1ObjectMeta OfConfigMap(NodeRoleView role)
    {
        var metadata = Of(role, ResourceType.ConfigMaps, role.ConfigMapName);
        Annotate(metadata, RemovedVolumes.Annotation, role.RemovedVolumes.Serialize());
        return metadata;
    }

    private static V1ObjectMeta Of(NodeRoleView role, ResourceType type, string name)
    {
        var metadata = role.Identity.Metadata(name, role.Label);
        metadata.Labels = role.Labels();
        if (role.Pool is { } pool)
            Annotate(metadata, PoolRecord.Annotation, PoolRecord.Serialize(pool, type));
        else if (!role.IsZooKeeper && role.Identity.Migration is { } migration)
            Annotate(metadata, MigrationRecord.Annotation, migration.Serialize());
        return metadata;
    }

    private static void Annotate(V1ObjectMeta metadata, string name, string value)
    {
        if (value.Length == 0)
            return;
        metadata.Annotations ??= new Dictionary<string, string>(StringComparer.Ordinal);
        metadata.Annotations[name] = value;
    }
}
