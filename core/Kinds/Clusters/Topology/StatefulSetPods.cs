using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>
/// Builds a pod and its PVCs from a live StatefulSet. Pure. Source:
/// https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity.
/// </summary>
internal static class StatefulSetPods
{
    private const string SubstitutePrefix = "template.";

    /// <returns>The missing PVCs and then the pod. Empty while one of the PVCs is being deleted.</returns>
    public static IEnumerable<KubeObject> Build(KubeObject statefulSet, int ordinal, ObservedState observed)
    {
        var pod = DetachedPods.PodKey(statefulSet, ordinal);
        var claims = TemplatesOf(statefulSet).ToDictionary(NameOf, template => BuildPvc(statefulSet, template, pod));
        var unused = RemovedVolumes
            .RecordedIn(statefulSet)
            .Retiring.Select(NodeRoleView.PvcTemplateName)
            .Where(name => claims.TryGetValue(name, out var pvc) && VolumeClaims.WasNeverUsed(observed.Find(pvc.Key)))
            .ToList();
        foreach (var name in unused)
            claims.Remove(name);
        if (claims.Values.Any(pvc => observed.Find(pvc.Key) is { IsTerminating: true }))
            return [];
        return claims
            .Values.Where(pvc => observed.Find(pvc.Key) is null)
            .Append(BuildPod(statefulSet, ordinal, claims, unused));
    }

    /// <summary>Returns whether the pod is older than one of the volume claim templates.</summary>
    public static bool LacksClaim(KubeObject pod, KubeObject statefulSet) =>
        pod.At("spec", "volumes") is { } volumes
        && TemplatesOf(statefulSet)
            .Select(NameOf)
            .Except(volumes.EnumerateArray().Select(volume => volume.Text("name")))
            .Any();

    /// <summary>Returns whether a pod was built from this template before the status named its revision.</summary>
    public static bool IsSubstituteRevision(string revision, KubeObject statefulSet) =>
        revision.StartsWith(SubstitutePrefix, StringComparison.Ordinal)
        && revision == SubstituteRevisionOf(statefulSet);

    public static IEnumerable<JsonElement> TemplatesOf(KubeObject? statefulSet) =>
        (statefulSet?.At("spec", "volumeClaimTemplates")).Items();

    public static string NameOf(JsonElement template) => template.At("metadata")?.Text("name") ?? "";

    public static int? VolumeIdOf(JsonElement template) => NodeRoleView.VolumeIdOf(NameOf(template));

    private static string SubstituteRevisionOf(KubeObject statefulSet) =>
        SubstitutePrefix + CanonicalJson.Hash(statefulSet.At("spec", "template")!.Value)[..16];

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

    /// <param name="unused">The retiring volumes that the pod omits, because it would wait for them in vain.</param>
    private static KubeObject BuildPod(
        KubeObject statefulSet,
        int ordinal,
        Dictionary<string, KubeObject> claims,
        List<string> unused
    )
    {
        var key = DetachedPods.PodKey(statefulSet, ordinal);
        var labels = ToNode(statefulSet.At("spec", "template", "metadata", "labels"));
        labels[StatefulSetMembers.RevisionLabel] = statefulSet.IsStatusCurrent
            ? statefulSet.Status.UpdateRevision
            : SubstituteRevisionOf(statefulSet);
        labels["statefulset.kubernetes.io/pod-name"] = key.Name;
        labels["apps.kubernetes.io/pod-index"] = $"{ordinal}";
        var metadata = new JsonObject
        {
            ["name"] = key.Name,
            ["generateName"] = $"{statefulSet.Key.Name}-",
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
        foreach (var container in spec["containers"]!.AsArray())
            container!["volumeMounts"]?.AsArray().RemoveAll(mount => unused.Contains($"{mount!["name"]}"));
        return ToObject(ResourceType.Pods, metadata, spec);
    }

    private static JsonObject OwnerOf(KubeObject statefulSet, int ordinal)
    {
        if (ordinal >= DetachedPods.ReplicasOf(statefulSet))
            return DetachedPods.ClusterReference(statefulSet, isController: true);
        var owner = statefulSet.ToOwnerReference();
        owner["controller"] = true;
        return owner;
    }

    private static JsonObject ToNode(JsonElement? element) => element is { } json ? JsonObject.Create(json)! : [];

    private static KubeObject ToObject(ResourceType type, JsonObject metadata, JsonObject spec)
    {
        var json = type.NewObject(metadata);
        json["spec"] = spec;
        return KubeObject.Of(type, json);
    }
}
