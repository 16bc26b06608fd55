using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>Builds the ports, variables, volumes and mounts of pods. Pure.</summary>
internal static class PodParts
{
    public static V1ContainerPort Port(string name, int number) =>
        new()
        {
            Name = name,
            ContainerPort = number,
            Protocol = "TCP",
        };

    /// <summary>Returns a variable whose value is the name of the pod.</summary>
    public static V1EnvVar PodNameVariable(string name) => FieldVariable(name, "metadata.name");

    /// <summary>Returns a variable whose value is a field of the pod.</summary>
    public static V1EnvVar FieldVariable(string name, string path) =>
        new()
        {
            Name = name,
            ValueFrom = new V1EnvVarSource { FieldRef = new V1ObjectFieldSelector { FieldPath = path } },
        };

    public static V1Volume EmptyVolume(string name, string? medium = null) =>
        new()
        {
            Name = name,
            EmptyDir = new V1EmptyDirVolumeSource { Medium = medium },
        };

    public static V1Volume ConfigMapVolume(string name, string configMap) =>
        new()
        {
            Name = name,
            ConfigMap = new V1ConfigMapVolumeSource { Name = configMap },
        };

    public static V1Volume ProjectedVolume(string name, IEnumerable<V1VolumeProjection> sources) =>
        new()
        {
            Name = name,
            Projected = new V1ProjectedVolumeSource { Sources = [.. sources] },
        };

    public static V1VolumeMount Mount(string volume, string path, bool isReadOnly = false) =>
        new()
        {
            Name = volume,
            MountPath = path,
            ReadOnlyProperty = isReadOnly ? true : null,
        };
}
