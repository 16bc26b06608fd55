using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Cli.Simulation.Kafka.Replicas;

/// <summary>A persistent volume of a simulated pod. Immutable.</summary>
/// <param name="Path">The path of its log directory.</param>
/// <param name="IsConfigured">Whether <c>log.dirs</c> listed it when the pod became ready.</param>
/// <param name="PvcUid">Identifies the disk.</param>
internal sealed record MountedVolume(string Path, bool IsConfigured, string PvcUid)
{
    public static ImmutableArray<MountedVolume> Of(KubeObject pod, ObjectStore store)
    {
        var properties = PropertiesOf(pod, store);
        return
        [
            .. from volume in pod.At("spec", "volumes").Items()
            let pvc = Find(
                store,
                pod,
                ResourceType.PersistentVolumeClaims,
                volume.At("persistentVolumeClaim")?.Text("claimName")
            )
            where pvc is not null && volume.Text("name")!.StartsWith("data-", StringComparison.Ordinal)
            let path = $"/var/lib/kafka/{volume.Text("name")}/logs"
            select new MountedVolume(path, properties?.Contains(path, StringComparison.Ordinal) != false, pvc.Uid),
        ];
    }

    /// <summary>Returns the <c>server.properties</c> that the pod mounts, or null if there is none.</summary>
    public static string? PropertiesOf(KubeObject pod, ObjectStore store) =>
        ConfigMapOf(pod, store)?.At("data")?.Text("server.properties");

    /// <summary>Returns the configuration of Log4j that the pod mounts, or null if there is none.</summary>
    public static string? LoggingFileOf(KubeObject pod, ObjectStore store) =>
        ConfigMapOf(pod, store)?.At("data") is { } files
            ? files.Text("log4j2.yaml") ?? files.Text("log4j.properties")
            : null;

    /// <summary>Returns whether the start script would format the node as an observer.</summary>
    public static bool HasQuorumMarker(KubeObject pod, ObjectStore store) =>
        ConfigMapOf(pod, store)
            ?.At("data")
            ?.EnumerateObject()
            .Any(file => file.Name.StartsWith("formed-", StringComparison.Ordinal)) == true;

    private static KubeObject? ConfigMapOf(KubeObject pod, ObjectStore store)
    {
        var volume = pod.At("spec", "volumes").Items().FirstOrDefault(volume => volume.Text("name") == "config");
        return Find(store, pod, ResourceType.ConfigMaps, volume.At("configMap")?.Text("name"));
    }

    private static KubeObject? Find(ObjectStore store, KubeObject pod, ResourceType type, string? name) =>
        name is null ? null : store.Find(new ObjectKey(type, pod.Key.Namespace, name))?.Object;
}
