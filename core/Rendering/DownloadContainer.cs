using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// Renders the init container that fetches the <see cref="Download"/>s of a pod. It runs the image of GitOpsKafka,
/// because the <c>wget</c> of the official Kafka image supports neither a proxy for HTTPS nor a private CA. Pure.
/// </summary>
public static class DownloadContainer
{
    public const string Name = "gitopskafka-download";

    /// <summary>The first argument of the worker's program that makes it download instead.</summary>
    public const string Command = "download";

    /// <summary>The variable that names a PEM file with additional CAs.</summary>
    public const string CaVariable = "SSL_CERT_FILE";

    /// <summary>Stands for the image of the worker, which the worker inserts when it writes the template.</summary>
    internal const string UnresolvedImage = "gitopskafka";

    /// <summary>The variable that repeats the image, because mutating admission may rewrite the image itself.</summary>
    internal const string ImageVariable = "GITOPSKAFKA_IMAGE";

    /// <summary>The key of the list of downloads in the ConfigMap.</summary>
    internal const string File = "downloads.json";

    internal static string RenderFile(IEnumerable<Download> downloads) =>
        JsonSerializer.Serialize(downloads, ResourceJson.Options) + "\n";

    /// <param name="resources">
    /// Those of the main container, so that the pod keeps its QoS class and requests no more than before.
    /// </param>
    /// <param name="mounts">The volumes with the files to write, apart from <c>/tmp</c>.</param>
    internal static V1Container Render(V1ResourceRequirements? resources, IEnumerable<V1VolumeMount> mounts) =>
        new()
        {
            Name = Name,
            Image = UnresolvedImage,
            // A restart must not depend on the registry, even if the tag is "latest".
            ImagePullPolicy = "IfNotPresent",
            // The entry point of the image is dotnet.
            Args = ["/app/GitOpsKafka.Worker.dll", Command, $"{ConfigFiles.Folder}/{File}"],
            Env = [new V1EnvVar { Name = ImageVariable, Value = UnresolvedImage }],
            Resources = resources,
            SecurityContext = PodSecurity.ContainerContext(),
            VolumeMounts = [PodParts.Mount("config", ConfigFiles.Folder), PodParts.Mount("tmp", "/tmp"), .. mounts],
        };
}
