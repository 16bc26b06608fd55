namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// Names the pods and PVCs of a StatefulSet. Pure. Source:
/// https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity.
/// </summary>
public static class StatefulSetMembers
{
    /// <summary>The label with the revision of the template that a pod has.</summary>
    public const string RevisionLabel = "controller-revision-hash";

    /// <summary>Returns the resource that owns a StatefulSet, or null if there is none.</summary>
    public static ResourceKey? ResourceOf(KubeObject statefulSet) =>
        OwnerReference.AllOf(statefulSet).FirstOrDefault(owner => owner.IsResource) is { } resource
            ? ResourceKey.TryOf(resource.Kind, statefulSet.Key.Namespace, resource.Name)
            : null;

    /// <summary>Returns the desired pods in the order of their ordinals, including the detached pods.</summary>
    public static IEnumerable<ObjectKey> PodsOf(KubeObject statefulSet) =>
        Enumerable
            .Range(0, statefulSet.At("spec", "replicas")?.GetInt32() ?? 1)
            .Select(ordinal => $"{ordinal}")
            .Union(
                statefulSet.Annotation(MetadataKeys.DetachedPods)?.Split(',', StringSplitOptions.RemoveEmptyEntries)
                    ?? []
            )
            .Select(ordinal => $"{statefulSet.Key.Name}-{ordinal}")
            .Select(name => new ObjectKey(ResourceType.Pods, statefulSet.Key.Namespace, name));

    /// <summary>Returns the pods and PVCs that a write adds.</summary>
    /// <param name="live">Null if the write creates the StatefulSet.</param>
    public static HashSet<ObjectKey> AddedBy(KubeObject desired, KubeObject? live) =>
        desired.At("spec", "template") is null ? [] : [.. AllOf(desired).Except(live is null ? [] : AllOf(live))];

    /// <summary>Returns a pod or PVC with the labels that Kubernetes gives it.</summary>
    public static KubeObject Expected(KubeObject statefulSet, ObjectKey member)
    {
        var metadata = new JsonObject { ["name"] = member.Name, ["namespace"] = member.Namespace };
        if (statefulSet.At("spec", "selector", "matchLabels") is { } labels)
            metadata["labels"] = JsonObject.Create(labels);
        return KubeObject.Of(member.Type, new JsonObject { ["metadata"] = metadata });
    }

    /// <summary>Returns the PVCs that a pod mounts.</summary>
    public static IEnumerable<ObjectKey> ClaimsOf(KubeObject pod) =>
        from volume in pod.At("spec", "volumes").Items()
        let name = volume.At("persistentVolumeClaim")?.Text("claimName")
        where name is not null
        select new ObjectKey(ResourceType.PersistentVolumeClaims, pod.Key.Namespace, name);

    private static IEnumerable<ObjectKey> AllOf(KubeObject statefulSet) =>
        PodsOf(statefulSet)
            .Concat(
                from pod in PodsOf(statefulSet)
                from template in statefulSet.At("spec", "volumeClaimTemplates").Items()
                let name = $"{template.At("metadata")?.Text("name")}-{pod.Name}"
                select new ObjectKey(ResourceType.PersistentVolumeClaims, pod.Namespace, name)
            );
}
