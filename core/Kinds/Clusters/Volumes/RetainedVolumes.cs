using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Core.Kinds.Clusters.Volumes;

/// <summary>
/// Applies the reclaim policy of a cluster to its PersistentVolumes, because Kubernetes deletes the PVCs of a namespace
/// without the worker. Pure. See decision 0008.
/// </summary>
public static class RetainedVolumes
{
    private const string Field = "persistentVolumeReclaimPolicy";

    /// <summary>Returns the PVCs of a live cluster's roles that are not being deleted, each with its policy.</summary>
    public static IEnumerable<(KubeObject Claim, ReclaimPolicy Policy)> PoliciesOf(
        KubeObject live,
        ObservedState observed
    ) => ReadableClusters.Contains(live) ? new TeardownObjects(live, observed).FindPolicies() : [];

    /// <summary>
    /// Returns the apply that gives a PersistentVolume a policy, or null if nothing must change. The ownership of the
    /// field records that the cluster has set it.
    /// </summary>
    /// <param name="policy">
    /// Delete only undoes such an apply, so a volume that an administrator or a replacement has retained stays so.
    /// </param>
    public static KubeObject? ToApply(KubeObject volume, ReclaimPolicy policy)
    {
        var maySet = policy == ReclaimPolicy.Retain || FieldOwners.IsAppliedByUs(volume, $"spec.{Field}");
        return maySet && volume.At("spec")?.Text(Field) is { } current && current != $"{policy}"
            ? volume.ToApplyPatch("spec", new JsonObject { [Field] = $"{policy}" })
            : null;
    }
}
