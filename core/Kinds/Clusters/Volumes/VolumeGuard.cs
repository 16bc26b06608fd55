using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Volumes;

/// <summary>Blocks the changes of storage that existing PVCs cannot follow. Pure.</summary>
internal static class VolumeGuard
{
    public const string Remedy = "give the volume a new id, and the worker moves the data";

    public static BlockReason? Check(ClusterIdentity identity, ObservedState observed) =>
        identity.Roles.SelectMany(role => FindProblems(role, observed)).FirstOrDefault() is { } problem
            ? new BlockReason("StorageChange", problem)
            : null;

    private static IEnumerable<string> FindProblems(NodeRoleView role, ObservedState observed)
    {
        if (role.IsUndeclared || observed.Find(role.StatefulSetKey) is not { } statefulSet)
            yield break;
        var templates = VolumeClaims.TemplatesOf(statefulSet).ToDictionary(volume => volume.Id);
        var desired = role.Spec.Storage?.Volumes ?? [];
        if (templates.Count == 0 != (desired.Count == 0))
            yield return $"{role.Name} cannot switch between ephemeral and persistent storage; revert the change";
        if (role.IsZooKeeper && !desired.Select(volume => volume.Id).Order().SequenceEqual(templates.Keys.Order()))
            yield return $"the volumes of {role.Name} can only be expanded; revert the change";

        var retiring = RemovedVolumes.RecordedIn(statefulSet).RetiringIds.ToList();
        foreach (var volume in desired)
        {
            // The annotation would let a later change release the volume without emptying it.
            if (VolumeClaims.Of(role, volume.Id, observed).FirstOrDefault(VolumeClaims.IsMarkedAsUnused) is { } marked)
                yield return $"PVC {marked.Key.Name} is marked as unused; "
                    + $"remove its annotation {VolumeClaims.UnusedAnnotation}";

            if (templates.TryGetValue(volume.Id, out var template) && !retiring.Contains(volume.Id))
            {
                if (DescribeConflict(template, volume) is { } conflict)
                    yield return $"volume {volume.Id} of {role.Name} {conflict}; {(role.IsZooKeeper ? "revert the change" : Remedy)}";
            }
            else if (
                VolumeClaims.Of(role, volume.Id, observed).FirstOrDefault(pvc => HasOtherClass(pvc, volume)) is { } pvc
            )
            {
                yield return $"PVC {pvc.Key.Name} exists with another storage class; choose another volume id";
            }
        }
    }

    private static string? DescribeConflict(Volume live, Volume desired)
    {
        if (desired.Size < live.Size)
            return $"cannot shrink from {live.Size} to {desired.Size}";
        if (desired.Class != live.Class)
            return "cannot change its storage class";
        return JsonElement.DeepEquals(SelectorOf(live), SelectorOf(desired)) ? null : "cannot change its selector";
    }

    private static JsonElement SelectorOf(Volume volume) =>
        JsonSerializer.SerializeToElement(LabelSelectors.Of(volume.Selector));

    private static bool HasOtherClass(KubeObject pvc, Volume volume) =>
        volume.Class is { } name && name != (pvc.At("spec")?.Text("storageClassName") ?? "");
}
