using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Rendering;

namespace GitOpsKafka.Platform.Planning.Diffing;

/// <summary>
/// Chooses the image of the <see cref="DownloadContainer"/> of a StatefulSet. The image changes only together with the
/// configuration or the Kafka version, so that an upgrade of GitOpsKafka restarts no pod (decision 0096). Pure.
/// </summary>
public static class DownloadImage
{
    private const string Path = $"spec.template.spec.initContainers[name={DownloadContainer.Name}].image";

    private static readonly string[] RestartAnnotations = [NodeAnnotations.ConfigHash, NodeAnnotations.Version];

    /// <summary>Returns whether the object is a StatefulSet that must get the image of the worker.</summary>
    public static bool IsUnresolved(KubeObject desired) =>
        ImageOf(TemplateOf(desired)) == DownloadContainer.UnresolvedImage;

    /// <summary>Returns a copy of a StatefulSet whose download container has the image.</summary>
    public static KubeObject Set(KubeObject statefulSet, string image)
    {
        var json = statefulSet.ToNode();
        var containers = json["spec"]!["template"]!["spec"]!["initContainers"]!.AsArray();
        containers.Single(container => (string?)container!["name"] == DownloadContainer.Name)!["image"] = image;
        return KubeObject.Of(statefulSet.Key.Type, json);
    }

    /// <summary>
    /// Gives a rendered object the image with which its configuration already runs. The pods show that image after a
    /// revert, and while the StatefulSet is recreated. A manual change of the image is drift, so it is not kept.
    /// </summary>
    internal static KubeObject KeepRunning(KubeObject rendered, ObservedState observed)
    {
        if (!IsUnresolved(rendered))
            return rendered;
        var live = observed.Find(rendered.Key);
        if (live is not null && IsEdited(live))
            return rendered;
        var image = StatefulSetMembers
            .PodsOf(rendered)
            .Select(key => observed.FindIfObserved(key)?.Json ?? default)
            .Prepend(live is null ? default : TemplateOf(live))
            .Where(pod => HasSameConfiguration(pod, TemplateOf(rendered)))
            .Select(ImageOf)
            .FirstOrDefault(name => name is not null);
        return image is null ? rendered : Set(rendered, image);
    }

    /// <summary>Returns whether the difference only shows that the worker has yet to resolve the image.</summary>
    internal static bool IsPending(FieldDelta delta, KubeObject live) => delta.Path == Path && !IsEdited(live);

    private static bool IsEdited(KubeObject live) => !FieldOwners.ManagersOf(live, Path).IsEmpty;

    private static bool HasSameConfiguration(JsonElement pod, JsonElement template) =>
        Array.TrueForAll(RestartAnnotations, name => AnnotationOf(pod, name) == AnnotationOf(template, name));

    private static string? AnnotationOf(JsonElement pod, string name) => pod.At("metadata", "annotations")?.Text(name);

    private static JsonElement TemplateOf(KubeObject statefulSet) => statefulSet.At("spec", "template") ?? default;

    private static string? ImageOf(JsonElement pod) =>
        pod.At("spec", "initContainers")
            .Items()
            .FirstOrDefault(container => container.Text("name") == DownloadContainer.Name)
            .Text("image");
}
