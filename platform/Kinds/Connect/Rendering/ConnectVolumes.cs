using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Rendering;
using k8s.Models;

namespace GitOpsKafka.Platform.Kinds.Connect.Rendering;

/// <summary>
/// The volumes of Connect worker pods. They use the same paths as a Kafka node, plus Secrets and plugins under
/// <c>/var/lib/kafka</c>.
/// </summary>
internal static class ConnectVolumes
{
    private const string PluginsVolume = "data-plugins";

    public static IEnumerable<V1Volume> Volumes(ConnectIdentity identity)
    {
        yield return new V1Volume
        {
            Name = "config",
            ConfigMap = new V1ConfigMapVolumeSource { Name = identity.ConfigMapName },
        };
        // This volume is in memory because the start script writes credentials to it.
        yield return new V1Volume
        {
            Name = "run",
            EmptyDir = new V1EmptyDirVolumeSource { Medium = "Memory" },
        };
        yield return new V1Volume { Name = "tmp", EmptyDir = new V1EmptyDirVolumeSource() };
        if (ConnectClientConfig.SecretFiles(identity).Select(Projection).ToList() is { Count: > 0 } files)
            yield return new V1Volume
            {
                Name = "certificates",
                Projected = new V1ProjectedVolumeSource { Sources = files },
            };
        foreach (var (index, secret) in identity.Connect.Spec.Secrets.Index())
            yield return new V1Volume
            {
                Name = SecretVolumeName(index),
                Secret = new V1SecretVolumeSource { SecretName = secret.Name },
            };
        if (identity.Connect.Spec.Plugins.Count > 0)
            yield return new V1Volume { Name = PluginsVolume, EmptyDir = new V1EmptyDirVolumeSource() };
    }

    public static IEnumerable<V1VolumeMount> Mounts(ConnectIdentity identity)
    {
        yield return new V1VolumeMount { Name = "config", MountPath = ConfigFiles.Folder };
        yield return new V1VolumeMount { Name = "run", MountPath = "/run/kafka" };
        yield return new V1VolumeMount { Name = "tmp", MountPath = "/tmp" };
        if (ConnectClientConfig.SecretFiles(identity).Any())
            yield return new V1VolumeMount
            {
                Name = "certificates",
                MountPath = CertificatePaths.Folder,
                ReadOnlyProperty = true,
            };
        foreach (var (index, secret) in identity.Connect.Spec.Secrets.Index())
            yield return new V1VolumeMount
            {
                Name = SecretVolumeName(index),
                MountPath = $"{ConnectSettings.SecretsFolder}/{secret.Name}",
                ReadOnlyProperty = true,
            };
        if (identity.Connect.Spec.Plugins.Count > 0)
            yield return new V1VolumeMount { Name = PluginsVolume, MountPath = ConnectSettings.PluginsFolder };
    }

    /// <summary>Names the volume by index, because a Secret name may be longer than a volume name can be.</summary>
    private static string SecretVolumeName(int index) => $"data-secret-{index}";

    private static V1VolumeProjection Projection((string Secret, string Key, string Name) file) =>
        Rendered.SecretFiles(file.Secret, (file.Key, file.Name));
}
