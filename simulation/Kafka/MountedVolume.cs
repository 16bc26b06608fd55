using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Simulation.Kubernetes;

namespace GitOpsKafka.Simulation.Kafka;

/// <summary>A persistent volume of a simulated pod. Immutable.</summary>
/// <param name="Path">The path of its log directory.</param>
/// <param name="IsConfigured">Whether <c>log.dirs</c> listed it when the pod became ready.</param>
/// <param name="PvcUid">Identifies the disk.</param>
internal sealed record MountedVolume(string Path, bool IsConfigured, string PvcUid)
{
    public static ImmutableArray<MountedVolume> Of(KubeObject pod, ObjectStore store)
    {
        var volumes = pod.At("spec", "volumes").Items().ToList();
        var configMap = Find(
            ResourceType.ConfigMaps,
            volumes.Find(volume => volume.Text("name") == "config").At("configMap")?.Text("name")
        );
        var properties = configMap?.At("data")?.Text("server.properties");
        return
        [
            .. from volume in volumes
            let pvc = Find(ResourceType.PersistentVolumeClaims, volume.At("persistentVolumeClaim")?.Text("claimName"))
            where pvc is not null && volume.Text("name")!.StartsWith("data-", StringComparison.Ordinal)
            let path = $"/var/lib/kafka/{volume.Text("name")}/logs"
            select new MountedVolume(path, properties?.Contains(path, StringComparison.Ordinal) != false, pvc.Uid),
        ];

        KubeObject? Find(ResourceType type, string? name) =>
            name is null ? null : store.Find(new ObjectKey(type, pod.Key.Namespace, name))?.Object;
    }
}
