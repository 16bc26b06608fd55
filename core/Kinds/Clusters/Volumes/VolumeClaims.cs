using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Volumes;

/// <summary>Reads PVCs and their templates, and resizes PVCs. Pure.</summary>
public static class VolumeClaims
{
    /// <summary>The annotation with which a user states that no pod could ever mount a bound PVC.</summary>
    public const string UnusedAnnotation = MetadataKeys.Prefix + "unused";

    /// <summary>Returns whether a retiring PVC has no data, so that pods need not wait for it.</summary>
    internal static bool WasNeverUsed(KubeObject? pvc) => WasNeverBound(pvc) || IsMarkedAsUnused(pvc!);

    internal static bool IsMarkedAsUnused(KubeObject pvc) => pvc.Annotation(UnusedAnnotation) == "true";

    /// <summary>Returns whether a PVC is missing or has no volume yet, so that it cannot have data.</summary>
    internal static bool WasNeverBound(KubeObject? pvc) => pvc is null || pvc.Status.Phase == "Pending";

    /// <summary>Returns the volume that a PVC or a template requests.</summary>
    internal static Volume ToVolume(int id, JsonElement claim) =>
        new()
        {
            Id = id,
            Size = RequestOf(claim),
            Class = claim.At("spec")?.Text("storageClassName"),
            Selector = claim.At("spec", "selector")?.Deserialize<LabelSelector>(ResourceJson.Options),
        };

    internal static Quantity RequestOf(JsonElement claim) =>
        Quantity.Parse($"{claim.At("spec", "resources", "requests", "storage")}");

    internal static IEnumerable<Volume> TemplatesOf(KubeObject? statefulSet) =>
        from template in StatefulSetPods.TemplatesOf(statefulSet)
        let id = StatefulSetPods.VolumeIdOf(template)
        where id is not null
        select ToVolume(id.Value, template);

    /// <summary>Returns the existing PVCs of one volume of the nodes of a role.</summary>
    internal static IEnumerable<KubeObject> Of(NodeRoleView role, int volume, ObservedState observed) =>
        role
            .Ordinals.Union(PodView.FindByRole(role, observed).Select(pod => pod.Ordinal))
            .Order()
            .Select(ordinal => observed.FindIfObserved(role.PvcKey(volume, ordinal)))
            .OfType<KubeObject>();

    public static KubeObject ToResizePatch(KubeObject pvc, Quantity size)
    {
        var requests = new JsonObject { ["storage"] = size.ToString() };
        return pvc.ToApplyPatch("spec", new JsonObject { ["resources"] = new JsonObject { ["requests"] = requests } });
    }
}
