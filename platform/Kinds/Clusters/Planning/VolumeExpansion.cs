using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Planning;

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
        var more = waiting.Count > MaxNames ? $" and {waiting.Count - MaxNames} more" : "";
        return $"{pvcs.Length - waiting.Count} of {pvcs.Length} PVCs expanded; "
            + $"waiting for {string.Join(", ", waiting.Take(MaxNames))}{more}";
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

    /// <summary>Returns whether the delta increases the size in a volume claim template.</summary>
    public static bool IsExpansion(FieldDelta delta) =>
        delta.Path.EndsWith("].spec.resources.requests.storage", StringComparison.Ordinal)
        && Quantity.TryParse(delta.Before?.ToString(), out var before)
        && Quantity.TryParse(delta.After?.ToString(), out var after)
        && before < after;

    private static ImmutableArray<PvcExpansion> OfVolume(NodeRoleView role, Volume volume, ObservedState observed)
    {
        var pvcs = Enumerable
            .Range(0, role.Spec.Replicas)
            .Select(ordinal =>
                observed.Find(
                    role.Identity.Key(
                        ResourceType.PersistentVolumeClaims,
                        $"{NodeRoleView.PvcTemplateName(volume)}-{role.Name}-{ordinal}"
                    )
                )
            )
            .Where(pvc => pvc is { IsTerminating: false })
            .Select(pvc => Of(pvc!, volume.Size))
            .ToImmutableArray();
        return pvcs.Any(pvc => !pvc.IsExpanded) || IsTemplateSmaller(role, volume, observed) ? pvcs : [];
    }

    private static bool IsTemplateSmaller(NodeRoleView role, Volume volume, ObservedState observed) =>
        observed.Find(role.Identity.Key(ResourceType.StatefulSets, role.Name))?.At("spec", "volumeClaimTemplates")
            is { ValueKind: JsonValueKind.Array } templates
        && templates
            .EnumerateArray()
            .Any(template =>
                template.GetProperty("metadata").GetProperty("name").ValueEquals(NodeRoleView.PvcTemplateName(volume))
                && ReadSize(template, "spec", "resources", "requests") < volume.Size
            );

    private static PvcExpansion Of(KubeObject pvc, Quantity desiredSize) =>
        new(
            pvc.Key,
            pvc.At("spec", "storageClassName")?.GetString() is { Length: > 0 } storageClass ? storageClass : null,
            ReadSize(pvc.Json, "spec", "resources", "requests"),
            pvc.At("status", "capacity", "storage") is { } capacity ? Quantity.Parse(capacity.ToString()) : null,
            desiredSize,
            ResizeStateOf(pvc)
        );

    private static Quantity ReadSize(JsonElement pvc, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
            pvc = pvc.GetProperty(name);
        return Quantity.Parse(pvc.GetProperty("storage").ToString());
    }

    private static string? ResizeStateOf(KubeObject pvc) =>
        pvc.At("status", "conditions") is { ValueKind: JsonValueKind.Array } conditions
            ? conditions
                .EnumerateArray()
                .Where(condition => condition.GetProperty("status").ValueEquals("True"))
                .Select(condition => condition.GetProperty("type").GetString())
                .FirstOrDefault()
            : null;

    private static JsonElement ToJson(Quantity size) => JsonSerializer.SerializeToElement(size.ToString());
}
