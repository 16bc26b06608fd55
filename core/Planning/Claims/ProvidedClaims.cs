namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>
/// A PVC that a user created, and in which a generated StatefulSet stores data. It gets the label of that StatefulSet,
/// so that it is protected like a retained PVC, also after the resource is deleted. The worker never deletes it. Pure.
/// </summary>
public static class ProvidedClaims
{
    public static KubeObject ToPatch(KubeObject claim, KubeObject statefulSet)
    {
        var labels = new JsonObject { [MetadataKeys.Cluster] = statefulSet.Label(MetadataKeys.Cluster) };
        return claim.ToApplyPatch("metadata", new JsonObject { ["labels"] = labels });
    }

    /// <summary>Returns whether a write only gives an unlabeled PVC the label of a StatefulSet that mounts it.</summary>
    public static bool IsLabeling(KubeObject desired, KubeObject claim, KubeObject statefulSet) =>
        claim.Label(MetadataKeys.Cluster) is null
        && statefulSet
            .At("spec", "template", "spec", "volumes")
            .Items()
            .Any(volume => volume.At("persistentVolumeClaim")?.Text("claimName") == claim.Key.Name)
        && JsonElement.DeepEquals(desired.Json, ToPatch(claim, statefulSet).Json);
}
