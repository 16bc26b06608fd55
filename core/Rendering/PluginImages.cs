using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>Renders the parts of a pod that make the files of <see cref="PluginImage"/>s available.</summary>
internal static class PluginImages
{
    public const string Folder = "/opt/kafka/plugins";

    /// <summary>Where an init container has its volume, which must not hide the files in its image.</summary>
    private const string CopyTarget = "/var/lib/kafka/plugin";

    public static string FolderOf(string plugin) => $"{Folder}/{plugin}";

    public static IEnumerable<V1Volume> Volumes(IEnumerable<PluginImage>? plugins) =>
        from plugin in plugins ?? []
        select plugin.Delivery == PluginDelivery.ImageVolume
            ? new V1Volume
            {
                Name = VolumeName(plugin),
                Image = new V1ImageVolumeSource { Reference = plugin.Image },
            }
            : new V1Volume { Name = VolumeName(plugin), EmptyDir = new V1EmptyDirVolumeSource() };

    public static IEnumerable<V1VolumeMount> Mounts(IEnumerable<PluginImage>? plugins) =>
        from plugin in plugins ?? []
        let subPath = plugin.Delivery == PluginDelivery.ImageVolume ? plugin.Path?.Trim('/') : null
        select new V1VolumeMount
        {
            Name = VolumeName(plugin),
            MountPath = FolderOf(plugin.Name),
            SubPath = subPath is "" ? null : subPath,
            ReadOnlyProperty = true,
        };

    /// <summary>
    /// Returns the containers that copy the files. They follow links, whose targets the main container lacks.
    /// </summary>
    /// <param name="resources">Those of the main container, so that the pod requests no more than before.</param>
    public static IEnumerable<V1Container> InitContainers(
        IEnumerable<PluginImage>? plugins,
        V1ResourceRequirements? resources
    ) =>
        from plugin in plugins ?? []
        where plugin.Delivery == PluginDelivery.InitContainer
        select new V1Container
        {
            Name = $"plugin-{plugin.Name}",
            Image = plugin.Image,
            Command = ["cp", "-RLf", EnvironmentText.Literal($"{plugin.Path?.TrimEnd('/')}/."), CopyTarget],
            Resources = resources,
            SecurityContext = PodSecurity.ContainerContext(),
            TerminationMessagePolicy = "FallbackToLogsOnError",
            VolumeMounts = [new V1VolumeMount { Name = VolumeName(plugin), MountPath = CopyTarget }],
        };

    /// <summary>Returns the line of a start script that puts the plugins on the class path; empty for none.</summary>
    public static string Script(IEnumerable<PluginImage> plugins) =>
        string.Join(':', plugins.Select(plugin => $"{FolderOf(plugin.Name)}/*")) is { Length: > 0 } entries
            ? $"export CLASSPATH=\"${{CLASSPATH:+$CLASSPATH:}}{entries}\"\n"
            : "";

    private static string VolumeName(PluginImage plugin) => $"data-image-{plugin.Name}";
}
