using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Topology;

/// <summary>
/// Builds a pod and its PVCs from a live StatefulSet. Pure. Source:
/// https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity.
/// </summary>
internal static class StatefulSetPods
{
    /// <returns>The missing PVCs and then the pod. Empty while one of the PVCs is being deleted.</returns>
    public static IEnumerable<KubeObject> Build(KubeObject statefulSet, int ordinal, ObservedState observed)
    {
        var pod = DetachedPods.PodKey(statefulSet, ordinal);
        var claims = TemplatesOf(statefulSet).ToDictionary(NameOf, template => BuildPvc(statefulSet, template, pod));
        if (claims.Values.Any(pvc => observed.Find(pvc.Key) is { IsTerminating: true }))
            return [];
        return claims
            .Values.Where(pvc => observed.Find(pvc.Key) is null)
            .Append(BuildPod(statefulSet, ordinal, claims));
    }

    /// <summary>Returns whether the pod is older than one of the volume claim templates.</summary>
    public static bool LacksClaim(KubeObject pod, KubeObject statefulSet) =>
        pod.At("spec", "volumes") is { } volumes
        && TemplatesOf(statefulSet)
            .Select(NameOf)
            .Except(volumes.EnumerateArray().Select(volume => volume.Text("name")))
            .Any();

    public static IEnumerable<JsonElement> TemplatesOf(KubeObject? statefulSet) =>
        (statefulSet?.At("spec", "volumeClaimTemplates")).Items();

    public static string NameOf(JsonElement template) => template.At("metadata")?.Text("name") ?? "";

    private static KubeObject BuildPvc(KubeObject statefulSet, JsonElement template, ObjectKey pod)
    {
        var metadata = new JsonObject
        {
            ["name"] = $"{NameOf(template)}-{pod.Name}",
            ["namespace"] = pod.Namespace,
            ["labels"] = ToNode(statefulSet.At("spec", "selector", "matchLabels")),
        };
        return ToObject(ResourceType.PersistentVolumeClaims, metadata, ToNode(template.At("spec")));
    }

    private static KubeObject BuildPod(KubeObject statefulSet, int ordinal, Dictionary<string, KubeObject> claims)
    {
        var key = DetachedPods.PodKey(statefulSet, ordinal);
        var labels = ToNode(statefulSet.At("spec", "template", "metadata", "labels"));
        labels["controller-revision-hash"] = statefulSet.IsStatusCurrent
            ? statefulSet.Status.UpdateRevision
            : "unknown";
        labels["statefulset.kubernetes.io/pod-name"] = key.Name;
        labels["apps.kubernetes.io/pod-index"] = $"{ordinal}";
        var metadata = new JsonObject
        {
            ["name"] = key.Name,
            ["namespace"] = key.Namespace,
            ["labels"] = labels,
            ["annotations"] = ToNode(statefulSet.At("spec", "template", "metadata", "annotations")),
            ["ownerReferences"] = new JsonArray(OwnerOf(statefulSet, ordinal)),
        };

        var spec = ToNode(statefulSet.At("spec", "template", "spec"));
        spec["hostname"] = key.Name;
        spec["subdomain"] = statefulSet.At("spec")?.Text("serviceName");
        foreach (var (name, pvc) in claims)
        {
            var source = new JsonObject { ["claimName"] = pvc.Key.Name };
            spec["volumes"]!.AsArray().Add(new JsonObject { ["name"] = name, ["persistentVolumeClaim"] = source });
        }
        return ToObject(ResourceType.Pods, metadata, spec);
    }

    private static JsonObject OwnerOf(KubeObject statefulSet, int ordinal) =>
        ordinal >= DetachedPods.ReplicasOf(statefulSet)
            ? DetachedPods.ClusterReference(statefulSet, isController: true)
            : new JsonObject
            {
                ["apiVersion"] = statefulSet.Key.Type.ApiVersion,
                ["kind"] = statefulSet.Key.Type.Kind,
                ["name"] = statefulSet.Key.Name,
                ["uid"] = statefulSet.Uid,
                ["controller"] = true,
            };

    private static JsonObject ToNode(JsonElement? element) => element is { } json ? JsonObject.Create(json)! : [];

    private static KubeObject ToObject(ResourceType type, JsonObject metadata, JsonObject spec) =>
        KubeObject.Of(
            type,
            new JsonObject
            {
                ["apiVersion"] = type.ApiVersion,
                ["kind"] = type.Kind,
                ["metadata"] = metadata,
                ["spec"] = spec,
            }
        );
}
