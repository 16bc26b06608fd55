using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Volumes;

/// <summary>
/// Applies the reclaim policy of a cluster to its PersistentVolumes, because Kubernetes deletes the PVCs of a namespace
/// without the worker. Pure. See decision 0008.
/// </summary>
public static class RetainedVolumes
{
    private const string Field = "persistentVolumeReclaimPolicy";

    /// <summary>The annotation on a PersistentVolume with the policy that the worker has replaced.</summary>
    private const string FormerPolicy = MetadataKeys.Prefix + "former-reclaim-policy";

    /// <summary>Returns the PVCs of a live cluster's roles that are not being deleted, each with its policy.</summary>
    public static IEnumerable<(KubeObject Claim, ReclaimPolicy Policy)> PoliciesOf(
        KubeObject live,
        ObservedState observed
    ) => ReadableClusters.Contains(live) ? new TeardownObjects(live, observed).FindPolicies() : [];

    /// <summary>Returns the apply that gives a PersistentVolume a policy, or null if nothing must change.</summary>
    /// <param name="policy">Delete only undoes an earlier Retain, so a volume that an administrator retains stays so.</param>
    public static KubeObject? ToPatch(KubeObject volume, ReclaimPolicy policy)
    {
        if (policy == ReclaimPolicy.Delete)
            return volume.Annotation(FormerPolicy) is { } former
                ? volume.ToApplyPatch("spec", new JsonObject { [Field] = former })
                : null;
        if (volume.At("spec")?.Text(Field) is not { } current || current == "Retain")
            return null;
        var json = volume.ToApplyPatch("spec", new JsonObject { [Field] = "Retain" }).ToNode();
        json["metadata"]!["annotations"] = new JsonObject { [FormerPolicy] = current };
        return KubeObject.Of(volume.Key.Type, json);
    }
}
