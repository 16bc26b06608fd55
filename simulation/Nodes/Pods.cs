using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Simulation.Kubernetes;
using GitOpsKafka.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Simulation.Nodes;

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
        (metadata["name"], metadata["namespace"], metadata["generateName"]) = (
            name,
            statefulSet.Key.Namespace,
            statefulSet.Key.Name + "-"
        );
        metadata.Remove("creationTimestamp");
        var labels = metadata.GetOrAddObject("labels");
        labels[RevisionLabel] = revision;
        labels["statefulset.kubernetes.io/pod-name"] = name;
        labels["apps.kubernetes.io/pod-index"] = ordinal.ToString(CultureInfo.InvariantCulture);
        metadata["ownerReferences"] = new JsonArray(OwnerReference(statefulSet));
        var spec = template.GetOrAddObject("spec").DeepClone().AsObject();
        spec["hostname"] = name;
        spec["subdomain"] = statefulSet.At("spec", "serviceName")?.GetString();
        MountPvcs(statefulSet, name, spec);
        return KubeObject.Of(
            ResourceType.Pods,
            new JsonObject
            {
                ["apiVersion"] = "v1",
                ["kind"] = "Pod",
                ["metadata"] = metadata,
                ["spec"] = spec,
            }
        );
    }

    /// <summary>
    /// Builds the PVCs of one pod, which outlive the pod. Source:
    /// https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage.
    /// </summary>
    public static IEnumerable<KubeObject> CreatePvcs(KubeObject statefulSet, int ordinal)
    {
        foreach (var template in statefulSet.ToNode().GetOrAddObject("spec").ObjectsIn("volumeClaimTemplates"))
        {
            var pvc = new JsonObject
            {
                ["apiVersion"] = "v1",
                ["kind"] = "PersistentVolumeClaim",
                ["spec"] = template["spec"]?.DeepClone(),
            };
            var metadata = pvc.GetOrAddObject("metadata");
            (metadata["name"], metadata["namespace"]) = (
                $"{template.GetOrAddObject("metadata").Text("name")}-{statefulSet.Key.Name}-{ordinal}",
                statefulSet.Key.Namespace
            );
            metadata["labels"] = statefulSet
                .ToNode()
                .GetOrAddObject("spec")
                .GetOrAddObject("selector")["matchLabels"]
                ?.DeepClone();
            if (template["metadata"]?["annotations"] is { } annotations)
                metadata["annotations"] = annotations.DeepClone();
            yield return KubeObject.Of(ResourceType.PersistentVolumeClaims, pvc);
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
        statefulSet
            .At("spec", "volumeClaimTemplates")
            .Items()
            .All(template =>
                pod.At("spec", "volumes")
                    .Items()
                    .Any(volume => volume.Text("name") == template.At("metadata")?.Text("name"))
            );

    /// <summary>Returns the PVCs that the pod refers to.</summary>
    public static IEnumerable<ObjectKey> PvcsOf(KubeObject pod) =>
        pod.At("spec", "volumes")
            .Items()
            .Select(volume => volume.At("persistentVolumeClaim")?.Text("claimName"))
            .OfType<string>()
            .Select(name => new ObjectKey(ResourceType.PersistentVolumeClaims, pod.Key.Namespace, name));

    private static void MountPvcs(KubeObject statefulSet, string pod, JsonObject spec)
    {
        if (statefulSet.At("spec", "volumeClaimTemplates") is not { ValueKind: JsonValueKind.Array } templates)
            return;
        var volumes = spec["volumes"] as JsonArray ?? [];
        foreach (
            var pvc in templates
                .EnumerateArray()
                .Select(pvc => pvc.GetProperty("metadata").GetProperty("name").GetString())
        )
            volumes.Add(
                new JsonObject
                {
                    ["name"] = pvc,
                    ["persistentVolumeClaim"] = new JsonObject { ["claimName"] = $"{pvc}-{pod}" },
                }
            );
        spec["volumes"] = volumes.Parent is null ? volumes : volumes.DeepClone();
    }

    public static JsonObject OwnerReference(KubeObject statefulSet)
    {
        var owner = statefulSet.ToOwnerReference();
        owner["controller"] = true;
        owner["blockOwnerDeletion"] = true;
        return owner;
    }
}
