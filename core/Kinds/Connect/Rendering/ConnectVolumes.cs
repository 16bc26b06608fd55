using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>
/// The volumes of Connect worker pods. They use the same paths as a Kafka node, plus Secrets and plugins under
/// <c>/var/lib/kafka</c>.
/// </summary>
internal static class ConnectVolumes
{
    private const string PluginsVolume = "data-plugins";

    public static IEnumerable<V1Volume> Volumes(ConnectIdentity identity)
    {
        yield return PodParts.ConfigMapVolume("config", identity.ConfigMapName);
        // This volume is in memory because the start script writes credentials to it.
        yield return PodParts.EmptyVolume("run", medium: "Memory");
        yield return PodParts.EmptyVolume("tmp");
        if (ConnectClientConfig.SecretFiles(identity).Select(Projection).ToList() is { Count: > 0 } files)
            yield return PodParts.ProjectedVolume("certificates", files);
        foreach (var (index, secret) in identity.Connect.Spec.Secrets.Index())
            yield return new V1Volume
            {
                Name = SecretVolumeName(index),
                Secret = new V1SecretVolumeSource { SecretName = secret.Name },
            };
        if (identity.Connect.Spec.Plugins.Count > 0)
            yield return PodParts.EmptyVolume(PluginsVolume);
    }

    public static IEnumerable<V1VolumeMount> Mounts(ConnectIdentity identity)
    {
        yield return PodParts.Mount("config", ConfigFiles.Folder);
        yield return PodParts.Mount("run", "/run/kafka");
        yield return PodParts.Mount("tmp", "/tmp");
        if (ConnectClientConfig.SecretFiles(identity).Any())
            yield return PodParts.Mount("certificates", CertificatePaths.Folder, isReadOnly: true);
        foreach (var (index, secret) in identity.Connect.Spec.Secrets.Index())
            yield return PodParts.Mount(
                SecretVolumeName(index),
                $"{ConnectSettings.SecretsFolder}/{secret.Name}",
                isReadOnly: true
            );
        if (identity.Connect.Spec.Plugins.Count > 0)
            yield return PodParts.Mount(PluginsVolume, ConnectSettings.PluginsFolder);
    }

    /// <summary>Names the volume by index, because a Secret name may be longer than a volume name can be.</summary>
    private static string SecretVolumeName(int index) => $"data-secret-{index}";

    private static V1VolumeProjection Projection((string Secret, string Key, string Name) file) =>
        Rendered.SecretFiles(file.Secret, (file.Key, file.Name));
}
