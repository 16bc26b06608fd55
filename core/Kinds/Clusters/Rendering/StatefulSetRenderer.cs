using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the StatefulSet of one role. It uses the <c>OnDelete</c> strategy, so that the worker, not the StatefulSet
/// controller, decides when each node restarts.
/// </summary>
internal static class StatefulSetRenderer
{
    public static KubeObject Render(NodeRoleView role) =>
        PodOverrides.Add(RenderWithoutOverrides(role), role.Spec.Template);

    private static KubeObject RenderWithoutOverrides(NodeRoleView role) =>
        Rendered.Object(
            ResourceType.StatefulSets,
            new V1StatefulSet
            {
                Metadata = RoleMetadata.OfStatefulSet(role),
                Spec = new V1StatefulSetSpec
                {
                    Replicas = DetachedPods.CountAttached(role),
                    ServiceName = role.ServiceName,
                    PodManagementPolicy = "Parallel",
                    UpdateStrategy = new V1StatefulSetUpdateStrategy { Type = "OnDelete" },
                    Selector = new V1LabelSelector { MatchLabels = role.Selector() },
                    Template = new V1PodTemplateSpec { Metadata = PodMetadata(role), Spec = PodRenderer.Spec(role) },
                    VolumeClaimTemplates = PvcTemplates(role),
                },
            }
        );

    private static V1ObjectMeta PodMetadata(NodeRoleView role)
    {
        var annotations = new Dictionary<string, string>(
            role.ServesMetrics ? JmxExporter.Annotations(role.Identity.Cluster.Spec.Metrics) : [],
            StringComparer.Ordinal
        )
        {
            [NodeAnnotations.Version] = role.Identity.Cluster.Spec.Version,
            [NodeAnnotations.ConfigHash] = ConfigHash(role),
        };
        if (!role.IsZooKeeper)
            annotations[NodeAnnotations.Isolation] = role.Identity.Cluster.Layout.Isolation.ToString();
        return new V1ObjectMeta { Labels = role.Labels(), Annotations = annotations };
    }

    /// <summary>
    /// Returns a hash of the configuration that requires a restart. The hash is part of the pod template, which
    /// identifies the nodes that run an old configuration. It excludes dynamic settings (<see cref="DynamicSettings"/>)
    /// as well as log levels and files that nodes reload (<see cref="JmxExporter"/>).
    /// </summary>
    public static string ConfigHash(NodeRoleView role)
    {
        var data = ConfigMapRenderer.Data(role);
        if (!role.IsZooKeeper)
        {
            data[ConfigMapRenderer.PropertiesFile] = ServerProperties.ForConfigHash(role);
            data[ConfigFiles.StartFile] = StartScript.ForConfigHash(role);
            var logging = NodeLogging.ForConfigHash(role.Identity.Cluster.Spec.Version, role.Spec.Logging);
            data[logging.File] = logging.Text;
        }

        data.Remove(JmxExporter.File);
        return CanonicalJson.Hash(JsonSerializer.SerializeToElement(data))[..16];
    }

    private static List<V1PersistentVolumeClaim>? PvcTemplates(NodeRoleView role) =>
        role.Spec.Storage is null
            ? null
            : role.MountedVolumes.OrderBy(volume => volume.Id).Select(volume => PvcTemplate(role, volume)).ToList();

    private static V1PersistentVolumeClaim PvcTemplate(NodeRoleView role, Volume volume) =>
        new()
        {
            ApiVersion = "v1",
            Kind = "PersistentVolumeClaim",
            Metadata = new V1ObjectMeta
            {
                Name = NodeRoleView.PvcTemplateName(volume),
                Annotations = role is { IsVoter: true, Identity.Migration: { } migration }
                    ? new Dictionary<string, string>(StringComparer.Ordinal)
                    {
                        [MigrationRecord.ClusterIdAnnotation] = migration.ClusterId,
                    }
                    : null,
            },
            Spec = new V1PersistentVolumeClaimSpec
            {
                AccessModes = ["ReadWriteOnce"],
                StorageClassName = volume.Class,
                Selector = LabelSelectors.Of(volume.Selector),
                Resources = new V1VolumeResourceRequirements
                {
                    Requests = new Dictionary<string, ResourceQuantity>(StringComparer.Ordinal)
                    {
                        ["storage"] = new(volume.Size.ToString()),
                    },
                },
            },
        };
}
