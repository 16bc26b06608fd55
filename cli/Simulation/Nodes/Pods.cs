using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Nodes;

/// <summary>Inspects and builds the pods of StatefulSets.</summary>
internal static class Pods
{
    public const string RevisionLabel = "controller-revision-hash";

    public static bool IsReady(KubeObject pod) => !pod.IsTerminating && pod.IsConditionTrue("Ready");

    /// <summary>Returns the ordinal at the end of a pod name, or null if the name has none.</summary>
    public static int? OrdinalOf(string pod) =>
        int.TryParse(
            pod.AsSpan(pod.LastIndexOf('-') + 1),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var ordinal
        )
            ? ordinal
            : null;

    /// <summary>
    /// Builds a pod as the StatefulSet controller does. Source:
    /// https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity.
    /// </summary>
    public static KubeObject Create(KubeObject statefulSet, int ordinal, string revision)
    {
        var template = statefulSet.ToNode().GetOrAddObject("spec").GetOrAddObject("template");
        var name = $"{statefulSet.Key.Name}-{ordinal}";
        var metadata = template.GetOrAddObject("metadata").DeepClone().AsObject();
        metadata["name"] = name;
        metadata["namespace"] = statefulSet.Key.Namespace;
        metadata["generateName"] = statefulSet.Key.Name + "-";
        metadata.Remove("creationTimestamp");
        var labels = metadata.GetOrAddObject("labels");
        labels[RevisionLabel] = revision;
        labels["statefulset.kubernetes.io/pod-name"] = name;
        labels["apps.kubernetes.io/pod-index"] = ordinal.ToString(CultureInfo.InvariantCulture);
        metadata["ownerReferences"] = new JsonArray(OwnerReference(statefulSet));
        var spec = template.GetOrAddObject("spec").DeepClone().AsObject();
        spec["hostname"] = name;
        spec["subdomain"] = statefulSet.At("spec", "serviceName")?.GetString();
        foreach (var claim in ClaimNamesOf(statefulSet))
        {
            var source = new JsonObject { ["claimName"] = $"{claim}-{name}" };
            var volume = new JsonObject { ["name"] = claim, ["persistentVolumeClaim"] = source };
            (spec["volumes"] ??= new JsonArray()).AsArray().Add(volume);
        }

        return Build(ResourceType.Pods, metadata, spec);
    }

    /// <summary>
    /// Builds the PVCs of one pod, which outlive the pod. Source:
    /// https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage.
    /// </summary>
    public static IEnumerable<KubeObject> CreatePvcs(KubeObject statefulSet, int ordinal)
    {
        var spec = statefulSet.ToNode().GetOrAddObject("spec");
        foreach (var template in spec.ObjectsIn("volumeClaimTemplates"))
        {
            var metadata = new JsonObject
            {
                ["name"] = $"{template.GetOrAddObject("metadata").Text("name")}-{statefulSet.Key.Name}-{ordinal}",
                ["namespace"] = statefulSet.Key.Namespace,
                ["labels"] = spec["selector"]?["matchLabels"]?.DeepClone(),
            };
            if (template["metadata"]?["annotations"] is { } annotations)
                metadata["annotations"] = annotations.DeepClone();
            yield return Build(ResourceType.PersistentVolumeClaims, metadata, template["spec"]?.DeepClone());
        }
    }

    /// <summary>
    /// Returns whether the pod has no controller and matches the name and the selector of the StatefulSet.
    /// </summary>
    public static bool IsAdoptable(KubeObject pod, KubeObject statefulSet) =>
        !pod.IsTerminating
        && !pod.At("metadata", "ownerReferences").Items().Any(owner => owner.At("controller")?.GetBoolean() == true)
        && OrdinalOf(pod.Key.Name) is { } ordinal
        && pod.Key.Name == $"{statefulSet.Key.Name}-{ordinal}"
        && statefulSet.At("spec", "selector", "matchLabels") is { } labels
        && labels.EnumerateObject().All(label => pod.Label(label.Name) == label.Value.GetString());

    public static bool HasAllVolumes(KubeObject pod, KubeObject statefulSet) =>
        ClaimNamesOf(statefulSet)
            .All(claim => pod.At("spec", "volumes").Items().Any(volume => volume.Text("name") == claim));

    /// <summary>Returns the PVCs that the pod refers to.</summary>
    public static IEnumerable<ObjectKey> PvcsOf(KubeObject pod) =>
        pod.At("spec", "volumes")
            .Items()
            .Select(volume => volume.At("persistentVolumeClaim")?.Text("claimName"))
            .OfType<string>()
            .Select(name => new ObjectKey(ResourceType.PersistentVolumeClaims, pod.Key.Namespace, name));

    private static IEnumerable<string?> ClaimNamesOf(KubeObject statefulSet) =>
        statefulSet
            .At("spec", "volumeClaimTemplates")
            .Items()
            .Select(template => template.At("metadata")?.Text("name"));

    private static KubeObject Build(ResourceType type, JsonObject metadata, JsonNode? spec)
    {
        var json = type.NewObject(metadata);
        json["spec"] = spec;
        return KubeObject.Of(type, json);
    }

    public static JsonObject OwnerReference(KubeObject statefulSet)
    {
        var owner = statefulSet.ToOwnerReference();
        owner["controller"] = true;
        owner["blockOwnerDeletion"] = true;
        return owner;
    }
}
