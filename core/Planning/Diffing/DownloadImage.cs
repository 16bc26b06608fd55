using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Chooses the image of the <see cref="DownloadContainer"/> of a StatefulSet. The image changes only together with the
/// configuration or the Kafka version, so that an upgrade of GitOpsKafka restarts no pod (decision 0096). Pure.
/// </summary>
public static class DownloadImage
{
    private const string ContainerPath = $"spec.template.spec.initContainers[name={DownloadContainer.Name}]";

    private static readonly string[] Paths =
    [
        $"{ContainerPath}.image",
        $"{ContainerPath}.env[name={DownloadContainer.ImageVariable}].value",
    ];

    private static readonly string[] RestartAnnotations = [NodeAnnotations.ConfigHash, NodeAnnotations.Version];

    /// <summary>Returns whether the object is a StatefulSet that must get the image of the worker.</summary>
    public static bool IsUnresolved(KubeObject desired) =>
        ContainerOf(TemplateOf(desired)).Text("image") == DownloadContainer.UnresolvedImage;

    /// <summary>Returns whether a plan depends on <see cref="ObservedState.WorkerImageName"/>.</summary>
    public static bool NeedsWorkerImage(ObservedState observed) =>
        observed.OfType(ResourceType.StatefulSets).Values.Any(live => IsUnavailable(live, observed));

    /// <summary>Returns a copy of a StatefulSet whose download container has the image.</summary>
    public static KubeObject Set(KubeObject statefulSet, string image)
    {
        var json = statefulSet.ToNode();
        var container = FindNamed(json["spec"]!["template"]!["spec"]!["initContainers"], DownloadContainer.Name)!;
        container["image"] = image;
        FindNamed(container["env"], DownloadContainer.ImageVariable)?["value"] = image;
        return KubeObject.Of(statefulSet.Key.Type, json);
    }

    /// <summary>
    /// Gives a rendered object the image with which its configuration already runs. The pods show that image after a
    /// revert, and while the StatefulSet is recreated. Neither a manual change nor an unavailable image is kept.
    /// </summary>
    internal static KubeObject KeepRunning(KubeObject rendered, ObservedState observed)
    {
        if (!IsUnresolved(rendered))
            return rendered;
        var live = observed.Find(rendered.Key);
        if (live is not null && IsEdited(live))
            return rendered;
        if (live is not null && HasSameConfiguration(TemplateOf(live), rendered) && IsUnavailable(live, observed))
            return rendered;
        var image = StatefulSetMembers
            .PodsOf(rendered)
            .Select(key => observed.FindIfObserved(key)?.Json ?? default)
            .Prepend(live is null ? default : TemplateOf(live))
            .Where(pod => HasSameConfiguration(pod, rendered))
            .Select(ImageOf)
            .FirstOrDefault(name => name is not null);
        return image is null ? rendered : Set(rendered, image);
    }

    /// <summary>Returns whether the difference only shows that the worker has yet to resolve the image.</summary>
    internal static bool IsPending(FieldDelta delta, KubeObject live, ObservedState observed) =>
        IsOfImage(delta) && !IsEdited(live) && !IsUnavailable(live, observed);

    /// <summary>
    /// Returns whether a pod cannot pull the image of the template, and no pod has started it. The failure of an
    /// outdated pod does not count, because the template may have gained the pull Secret that this pod lacks.
    /// Neither does the worker's own image, because no write could replace it.
    /// </summary>
    internal static bool IsUnavailable(KubeObject live, ObservedState observed)
    {
        if (ImageOf(TemplateOf(live)) is not { } image || image == observed.WorkerImageName)
            return false;
        var downloads = (
            from pod in StatefulSetMembers.PodsOf(live).Select(observed.FindIfObserved).OfType<KubeObject>()
            where ImageOf(pod.Json) == image
            select (
                IsCurrent: pod.Label(StatefulSetMembers.RevisionLabel) == live.Status.UpdateRevision,
                Status: FindNamed(pod.Status.InitContainers, DownloadContainer.Name)
            )
        ).ToList();
        return downloads.Exists(download => download.IsCurrent && CannotPull(download.Status))
            && downloads.TrueForAll(download => string.IsNullOrEmpty(download.Status.Text("imageID")));
    }

    /// <summary>The reasons include ErrImagePull, ImagePullBackOff, ErrImageNeverPull and InvalidImageName.</summary>
    private static bool CannotPull(JsonElement status) =>
        status.At("state", "waiting")?.Text("reason")?.Contains("Image", StringComparison.Ordinal) == true;

    private static bool IsOfImage(FieldDelta delta) => Paths.Contains(delta.Path, StringComparer.Ordinal);

    /// <summary>A manager that has set the same value as the worker remains an owner, which is no edit.</summary>
    private static bool IsEdited(KubeObject live) =>
        Array.Exists(Paths, path =>
            !FieldOwners.ManagersOf(live, path).IsEmpty && !FieldOwners.IsAppliedByUs(live, path)
        );

    private static bool HasSameConfiguration(JsonElement pod, KubeObject rendered) =>
        Array.TrueForAll(RestartAnnotations, name =>
            AnnotationOf(pod, name) == AnnotationOf(TemplateOf(rendered), name)
        );

    private static string? AnnotationOf(JsonElement pod, string name) => pod.At("metadata", "annotations")?.Text(name);

    private static JsonElement TemplateOf(KubeObject statefulSet) => statefulSet.At("spec", "template") ?? default;

    private static JsonElement ContainerOf(JsonElement pod) =>
        FindNamed(pod.At("spec", "initContainers").Items(), DownloadContainer.Name);

    /// <summary>Returns the image as the worker wrote it, before any mutation by admission.</summary>
    private static string? ImageOf(JsonElement pod) =>
        FindNamed(ContainerOf(pod).At("env").Items(), DownloadContainer.ImageVariable).Text("value");

    private static JsonElement FindNamed(IEnumerable<JsonElement> items, string name) =>
        items.FirstOrDefault(item => item.Text("name") == name);

    private static JsonNode? FindNamed(JsonNode? list, string name) =>
        list?.AsArray().FirstOrDefault(item => (string?)item!["name"] == name);
}
