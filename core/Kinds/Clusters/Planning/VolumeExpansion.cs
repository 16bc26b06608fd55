using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Finds the PVCs that must be expanded. The PVCs are expanded first, and then the StatefulSet is recreated, because
/// its volume claim templates are immutable. An old template therefore shows that an expansion is incomplete, even
/// after a crash. A PVC that is larger than desired keeps its size.
/// </summary>
internal static class VolumeExpansion
{
    /// <summary>The maximum number of pending PVCs to list by name. The rest are counted.</summary>
    private const int MaxNames = 5;

    /// <summary>
    /// Returns the PVCs of every volume that is being expanded, including the PVCs that are complete, sorted by role,
    /// volume and node. Empty if no volume is being expanded.
    /// </summary>
    public static ImmutableArray<PvcExpansion> Of(KafkaCluster cluster, ObservedState observed) =>
        [
            .. from role in new ClusterIdentity(cluster, "").Roles
            from volume in role.Spec.Storage?.Volumes.OrderBy(volume => volume.Id) ?? Enumerable.Empty<Volume>()
            from expansion in OfVolume(role, volume, observed)
            select expansion,
        ];

    /// <summary>
    /// Describes the progress, such as <c>2 of 3 PVCs expanded; waiting for data-0-orders-brokers-2</c>.
    /// </summary>
    public static string Describe(ImmutableArray<PvcExpansion> pvcs)
    {
        var waiting = pvcs.Where(pvc => !pvc.IsExpanded)
            .Select(pvc => pvc.Pvc.Name + (pvc.State is { } state ? $" ({state})" : ""))
            .ToList();
        return $"{pvcs.Length - waiting.Count} of {pvcs.Length} PVCs expanded; "
            + $"waiting for {Print.List(waiting, MaxNames)}";
    }

    /// <summary>Returns the size differences. They count as drift if the manifest did not request a new size.</summary>
    public static IEnumerable<FieldDelta> Deltas(ImmutableArray<PvcExpansion> pvcs) =>
        from pvc in pvcs
        where pvc.Requested < pvc.Desired
        select new FieldDelta(
            $"{pvc.Pvc}: spec.resources.requests.storage",
            ToJson(pvc.Requested),
            ToJson(pvc.Desired)
        );

    /// <summary>
    /// Keeps the smaller sizes in the volume claim templates of a StatefulSet while one of its nodes is failing, so
    /// that its other fields can be updated in place. The expansion of that node's PVC may never finish, and a
    /// recreated StatefulSet cannot adopt a pod that is stuck terminating, which stops it from creating any later pod.
    /// </summary>
    public static KubeObject KeepTemplatesWhileFailing(KubeObject rendered, ObservedState observed)
    {
        if (
            rendered.Key.Type != ResourceType.StatefulSets
            || observed.Find(rendered.Key) is not { IsTerminating: false } live
        )
            return rendered;
        var kept = (
            from desired in StatefulSetPods.TemplatesOf(rendered).Index()
            join current in StatefulSetPods.TemplatesOf(live)
                on StatefulSetPods.NameOf(desired.Item) equals StatefulSetPods.NameOf(current)
            where VolumeClaims.RequestOf(current) < VolumeClaims.RequestOf(desired.Item)
            select (desired.Index, Size: VolumeClaims.RequestOf(current))
        ).ToList();
        if (kept.Count == 0 || !PodView.Of(live, observed).Any(pod => pod.IsFailing))
            return rendered;
        var json = rendered.ToNode();
        foreach (var (index, size) in kept)
            json["spec"]!["volumeClaimTemplates"]![index]!["spec"]!["resources"]!["requests"]!["storage"] = $"{size}";
        return KubeObject.Of(rendered.Key.Type, json);
    }

    private static ImmutableArray<PvcExpansion> OfVolume(NodeRoleView role, Volume volume, ObservedState observed)
    {
        var pvcs = role
            .Ordinals.Select(ordinal => observed.Find(role.PvcKey(volume.Id, ordinal)))
            .Where(pvc => pvc is { IsTerminating: false })
            .Select(pvc => Of(pvc!, volume.Size))
            .ToImmutableArray();
        return pvcs.Any(pvc => !pvc.IsExpanded) || IsTemplateSmaller(role, volume, observed) ? pvcs : [];
    }

    private static bool IsTemplateSmaller(NodeRoleView role, Volume volume, ObservedState observed) =>
        StatefulSetPods
            .TemplatesOf(observed.Find(role.StatefulSetKey))
            .Any(template =>
                StatefulSetPods.NameOf(template) == NodeRoleView.PvcTemplateName(volume)
                && VolumeClaims.RequestOf(template) < volume.Size
            );

    public static PvcExpansion Of(KubeObject pvc, Quantity desiredSize) =>
        new(
            pvc.Key,
            pvc.At("spec", "storageClassName")?.GetString() is { Length: > 0 } storageClass ? storageClass : null,
            VolumeClaims.RequestOf(pvc.Json),
            pvc.Status.Capacity,
            desiredSize,
            ResizeStateOf(pvc)
        );

    private static string? ResizeStateOf(KubeObject pvc) =>
        pvc
            .Status.Conditions.Where(condition => condition.HasStatus("True"))
            .Select(condition => condition.Type)
            .FirstOrDefault();

    private static JsonElement ToJson(Quantity size) => JsonSerializer.SerializeToElement(size.ToString());
}
